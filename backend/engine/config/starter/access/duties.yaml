# Separation of duties. If you work alone, turn these rules off, because each needs a second person.
change_approval: true # The implementer of a change is not its only approver.
access_grants: true # Nobody approves or records their own access grant.
