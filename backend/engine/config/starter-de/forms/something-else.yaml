label: Allgemeine Anfrage
description: Für alle Anfragen zu diesem Service, für die es kein eigenes Formular gibt.
services: ["*"]
title: "{what}"
questions:
  - key: what
    label: Was benötigen Sie?
    type: text
    required: true
  - key: why
    label: Begründung
    type: long
  - key: until
    label: Benötigt bis
    type: date
