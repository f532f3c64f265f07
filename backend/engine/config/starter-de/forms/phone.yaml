label: Ein Telefon
description: Ein Mobiltelefon, ein Vertrag dafür oder beides.
services: [Telefone und Mobilfunk]
category: hardware
subcategory: Telefon
title: Telefon für {caller}
currency: EUR
price_words: {once: einmalig, monthly: monatlich}
questions:
  - key: what
    label: Was gebraucht wird
    type: choice
    required: true
    choices:
      - {key: both, label: Telefon und Vertrag, price: "350", monthly: "18"}
      - {key: phone, label: Nur das Telefon, price: "350"}
      - {key: contract, label: Nur der Vertrag, monthly: "18"}
  - key: number
    label: Rufnummer, die bleiben soll
    type: text
    hint: Leer lassen für eine neue.
    when: {what: [both, contract]}
  - key: abroad
    label: Auch im Ausland
    type: flag
    monthly: "7"
    when: {what: [both, contract]}
approval:
  days: 5
  groups:
    - label: Verantwortlich für den Service
      owner: true
    - label: Buchhaltung
      role: finance
      over: "1000"
tasks:
  - key: phone
    label: Telefon bestellen
    when: {what: [both, phone]}
  - key: contract
    label: Vertrag bestellen
    description: Mit der Rufnummer, die bleiben soll, falls es eine gibt.
    when: {what: [both, contract]}
  - key: set-up
    label: Telefon einrichten, mit Sperre und Fernlöschung
    after: [phone, contract]
    when: {what: [both, phone]}
  - key: hand-over
    label: An {caller} übergeben
    after: [set-up]
done: Für {caller} ist alles übergeben. Geht das Telefon verloren, sofort den Service Desk anrufen.
