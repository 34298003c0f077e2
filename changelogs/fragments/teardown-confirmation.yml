---
breaking_changes:
  - >-
    teardown - the playbook fails before any change unless you confirm it. Add ``-e ovn_teardown_confirm=true`` to commands that run it
    outside check mode. In AWX, run the ``awx`` playbook again, which adds the question to the template ``OVN teardown``, and answer it in
    schedules, workflows and API launches.
  - >-
    site, instances, return_to_service - with ``ovn_state=absent``, these playbooks also need ``-e ovn_teardown_confirm=true``, because they
    then delete what they would otherwise deploy. Roles in your own plays and the ``dns`` playbook need no confirmation.
removed_features:
  - awx - the variable ``ovn_awx_confirm_teardown`` is rejected, because the teardown template always asks for a confirmation. Delete it.
