label: Drucker anfordern
description: Ein Drucker für einen Raum oder ein Team.
services: [Drucker und Scanner]
category: hardware
subcategory: Drucker oder Scanner
title: Drucker für {place}
currency: EUR
price_words: {once: einmalige Kosten, monthly: monatliche Kosten}
questions:
  - key: place
    label: Aufstellort
    type: text
    required: true
  - key: people
    label: Anzahl der Benutzer
    type: number
    required: true
    min: 1
  - key: model
    label: Modell
    type: choice
    required: true
    choices:
      - {key: desk, label: Schwarzweiß-Arbeitsplatzdrucker, price: "190"}
      - {key: team, label: Farbdrucker für ein Team, monthly: "45"}
  - key: scan
    label: Scanfunktion erforderlich
    type: flag
tasks:
  - key: order
    label: "Bestellen: {model}"
  - key: put-up
    label: "Drucker aufstellen und anschließen: {place}"
    after: [order]
  - key: scan
    label: Scan-to-E-Mail einrichten
    after: [put-up]
    when: {scan: ["yes"]}
  - key: tell
    label: Testseite drucken und Benutzer informieren
    after: [put-up, scan]
done: "Der Drucker ist einsatzbereit: {place}. Geben Sie bei Tonerbestellungen die Nummer auf dem Aufkleber an."
