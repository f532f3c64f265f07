label: Password reset
kind: incident
description: Somebody cannot sign in.
fields:
  title: Cannot sign in
  category: access
  subcategory: Password
  impact: "3"
  urgency: "1"
  channel: phone
  description: |
    Which account, and which message does it show?

    Identity checked by:
tags: [sign-in]
