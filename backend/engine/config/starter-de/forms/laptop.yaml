label: Laptop anfordern
description: Ein neuer Laptop oder ein Ersatzgerät, fertig eingerichtet.
services: [Computer]
category: hardware
subcategory: Laptop oder PC
title: "{model}"
currency: EUR
price_words: {once: einmalige Kosten, monthly: monatliche Kosten}
questions:
  - key: reason
    label: Grund der Anfrage
    type: choice
    required: true
    choices:
      - {key: new, label: Erstausstattung}
      - {key: replacement, label: Ersatzgerät}
  - key: old
    label: Inventarnummer oder Name des alten Laptops
    type: text
    required: true
    hint: Siehe Aufkleber auf der Unterseite.
    when: {reason: [replacement]}
  - key: model
    label: Modell
    type: choice
    required: true
    choices:
      - {key: standard, label: Standard-Laptop, price: "900"}
      - {key: light, label: Leichter Laptop für Reisen, price: "1300"}
      - {key: strong, label: Leistungsstarker Laptop für CAD und Video, price: "2100"}
  - key: why
    label: Einsatzzweck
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
# Bestellungen bis zum Betrag in "over" werden automatisch genehmigt.
approval:
  days: 5
  groups:
    - label: Serviceverantwortliche Person
      owner: true
      over: "1000"
    - label: Finanzen
      role: finance
      over: "1000"
tasks:
  - key: order
    label: "Bestellen: {model}"
  - key: set-up
    label: Laptop einrichten und einmal anmelden
    description: Festplatte verschlüsseln, Updates installieren, Aufkleber an der Unterseite anbringen.
    after: [order]
  - key: hand-over
    label: Laptop übergeben und Ausgabe erfassen
    after: [set-up]
  - key: take-back
    label: Alten Laptop ({old}) zurücknehmen und löschen
    after: [hand-over]
    when: {reason: [replacement]}
done: Der Laptop wurde übergeben. Bitte wenden Sie sich an den Service Desk, falls etwas fehlt.
