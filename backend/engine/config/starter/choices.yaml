# The choices of fields that have no file of their own.
choices:
  channel:
    - key: phone
      label: Phone
    - key: email
      label: Email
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
      label: Solved permanently
      means: The root cause was removed
    - key: workaround
      label: Solved with a workaround
      means: The root cause remains
    - key: explained
      label: Information provided
      means: No fault was found and the requester was advised
    - key: duplicate
      label: Duplicate
    - key: external
      label: Solved by a supplier
    - key: not_reproducible
      label: Not reproducible
    - key: went_away
      label: No longer occurs
  continuity_class:
    - key: critical
      label: Critical
      means: Recovery within 4 hours
    - key: essential
      label: Essential
      means: Recovery within 1 business day
    - key: important
      label: Important
      means: Recovery within 3 business days
    - key: deferrable
      label: Deferrable
      means: Recovery within 2 weeks
  price_model:
    - key: one_off
      label: One-off
    - key: monthly
      label: Per month
    - key: per_unit
      label: Per unit per month
    - key: free
      label: Free of charge
