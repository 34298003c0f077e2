---
minor_changes:
  - health_info - add the subset ``carrier``, which shows whether the interfaces of an uplink have a carrier.
  - chassis_membership_info - return ``failed_uplinks``.
bugfixes:
  - evacuate, return_to_service, decommission and upgrade playbooks - do not move a working network to a gateway whose uplink has no
    carrier. Without ``ovn_uplink_failover``, the playbooks succeeded and left the network offline. They now read the interfaces of both
    gateways, and fail before the move. An unreachable host or an unknown state does not stop them, and ``ovn_evacuate_force=true`` skips
    the check.
