label: General request
description: Any request for this service that no other form covers.
services: ["*"]
title: "{what}"
questions:
  - key: what
    label: What do you need?
    type: text
    required: true
  - key: why
    label: Justification
    type: long
  - key: until
    label: Needed by
    type: date
