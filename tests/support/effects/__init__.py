# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Compare what two releases do with the same inventories and playbooks. See RELEASING.md."""
