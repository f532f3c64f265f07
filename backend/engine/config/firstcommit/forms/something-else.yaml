label: Something else
description: Whatever this service can do for you and no other form asks for.
services: ["*"]
title: "{what}"
questions:
  - key: what
    label: What do you need
    type: text
    required: true
  - key: why
    label: What for
    type: long
    hint: Whoever decides on it reads this.
  - key: until
    label: Needed by
    type: date
approval:
  days: 5
  groups:
    - label: Owner of the service
      owner: true
