label: Etwas anderes
description: Was dieser Service sonst noch für Sie tun kann.
services: ["*"]
title: "{what}"
questions:
  - key: what
    label: Was Sie brauchen
    type: text
    required: true
  - key: why
    label: Wofür
    type: long
    hint: Das liest, wer darüber entscheidet.
  - key: until
    label: Gebraucht bis
    type: date
approval:
  days: 5
  groups:
    - label: Verantwortlich für den Service
      owner: true
