label: Ein Drucker
description: Ein Drucker für einen Raum oder ein Team.
services: [Drucker und Scanner]
category: hardware
subcategory: Drucker oder Scanner
title: Drucker für {place}
currency: EUR
price_words: {once: einmalig, monthly: monatlich}
questions:
  - key: place
    label: Wo er stehen soll
    type: text
    required: true
  - key: people
    label: Wie viele ihn benutzen
    type: number
    required: true
    min: 1
  - key: model
    label: Welcher
    type: choice
    required: true
    choices:
      - {key: desk, label: Schwarzweiß für einen Schreibtisch, price: "190"}
      - {key: team, label: Farbe für ein Team, monthly: "45"}
  - key: scan
    label: Er soll auch scannen
    type: flag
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
  - key: put-up
    label: "Aufstellen und anschließen: {place}"
    after: [order]
  - key: scan
    label: Scannen ins Postfach einrichten
    after: [put-up]
    when: {scan: ["yes"]}
  - key: tell
    label: Testseite drucken und den Leuten dort Bescheid geben
    after: [put-up, scan]
done: "Der Drucker ist bereit: {place}. Wird der Toner knapp, hilft die Nummer auf dem Aufkleber."
