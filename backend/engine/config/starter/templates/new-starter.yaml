label: New starter
kind: request
description: Everything that a new colleague needs on their first day.
fields:
  title: "New starter: "
  category: access
  subcategory: New account
  impact: "3"
  urgency: "3"
  channel: self_service
  description: |
    Name, team, first day:

    - [ ] account and mailbox
    - [ ] laptop, monitor, phone
    - [ ] groups and shared folders
    - [ ] badge
tags: [onboarding]
