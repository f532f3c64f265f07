label: Password reset
kind: incident
description: A user cannot sign in.
fields:
  title: Cannot sign in
  category: access
  subcategory: Password
  impact: "3"
  urgency: "1"
  channel: phone
  description: |
    Which account is affected, and what is the error message?

    Identity verified by:
tags: [sign-in]
