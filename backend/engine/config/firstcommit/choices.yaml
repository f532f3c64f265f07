# What people can choose in fields that have no file of their own.
choices:
  channel:
    - key: phone
      label: Phone
    - key: email
      label: Mail
    - key: walk_in
      label: Walk-in
    - key: self_service
      label: Self-service
    - key: chat
      label: Chat
    - key: monitoring
      label: Monitoring
  resolution_code:
    - key: solved
      label: Solved for good
      means: The cause is gone
    - key: workaround
      label: Solved with a workaround
      means: The cause is still there
    - key: explained
      label: Explained
      means: Nothing was broken; the caller knows now
    - key: duplicate
      label: Duplicate
    - key: external
      label: Solved by a provider
    - key: not_reproducible
      label: Could not be reproduced
    - key: went_away
      label: Went away by itself
  continuity_class:
    - key: critical
      label: Critical
      means: Back within 4 hours
    - key: essential
      label: Essential
      means: Back within one working day
    - key: important
      label: Important
      means: Back within three working days
    - key: deferrable
      label: Deferrable
      means: Can wait for two weeks
  price_model:
    - key: one_off
      label: One-off
    - key: monthly
      label: Per month
    - key: per_unit
      label: Per unit and month
    - key: free
      label: Without charge
