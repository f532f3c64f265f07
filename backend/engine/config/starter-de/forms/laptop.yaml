label: Ein Laptop
description: Ein neuer Laptop oder Ersatz, fertig eingerichtet.
services: [Computer]
category: hardware
subcategory: Laptop oder PC
title: "{model}"
currency: EUR
price_words: {once: einmalig, monthly: monatlich}
questions:
  - key: reason
    label: Wofür
    type: choice
    required: true
    choices:
      - {key: new, label: Jemand hat noch keinen}
      - {key: replacement, label: Als Ersatz}
  - key: old
    label: Nummer oder Name des alten
    type: text
    required: true
    hint: Sie steht auf dem Aufkleber an der Unterseite.
    when: {reason: [replacement]}
  - key: model
    label: Welcher
    type: choice
    required: true
    choices:
      - {key: standard, label: Standard-Laptop, price: "900"}
      - {key: light, label: Leichter Laptop für Reisende, price: "1300"}
      - {key: strong, label: Starker Laptop für Zeichnungen und Video, price: "2100"}
  - key: why
    label: Was er können muss
    type: long
    required: true
    when: {model: [strong]}
  - key: screens
    label: Zusätzliche Bildschirme
    type: number
    max: 2
    price: "180"
  - key: dock
    label: Dockingstation
    type: flag
    price: "150"
approval:
  days: 5
  groups:
    - label: Verantwortlich für den Service
      owner: true
    - label: Buchhaltung
      role: finance
      over: "1000"
tasks:
  - key: order
    label: "Bestellen: {model}"
  - key: set-up
    label: Einrichten und einmal anmelden
    description: Festplatte verschlüsseln, Updates installieren, Aufkleber an der Unterseite anbringen.
    after: [order]
  - key: hand-over
    label: Übergeben und eintragen, wer ihn hat
    after: [set-up]
  - key: take-back
    label: Den alten ({old}) zurücknehmen und löschen
    after: [hand-over]
    when: {reason: [replacement]}
done: Der Laptop ist übergeben. Wenn etwas fehlt, hilft der Service Desk.
