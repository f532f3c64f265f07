label: Telefon anfordern
description: Ein Mobiltelefon, ein Mobilfunkvertrag oder beides.
services: [Telefone und Mobilfunk]
category: hardware
subcategory: Telefon
title: Telefon für {caller}
currency: EUR
price_words: {once: einmalige Kosten, monthly: monatliche Kosten}
questions:
  - key: what
    label: Was benötigen Sie?
    type: choice
    required: true
    choices:
      - {key: both, label: Telefon und Vertrag, price: "350", monthly: "18"}
      - {key: phone, label: Nur das Telefon, price: "350"}
      - {key: contract, label: Nur der Vertrag, monthly: "18"}
  - key: number
    label: Zu übernehmende Rufnummer
    type: text
    hint: Für eine neue Rufnummer leer lassen.
    when: {what: [both, contract]}
  - key: abroad
    label: Nutzung im Ausland
    type: flag
    monthly: "7"
    when: {what: [both, contract]}
tasks:
  - key: phone
    label: Telefon bestellen
    when: {what: [both, phone]}
  - key: contract
    label: Vertrag bestellen
    description: Die bestehende Rufnummer übernehmen, falls angegeben.
    when: {what: [both, contract]}
  - key: set-up
    label: Telefon mit Bildschirmsperre und Fernlöschung einrichten
    after: [phone, contract]
    when: {what: [both, phone]}
  - key: hand-over
    label: An {caller} übergeben
    after: [set-up]
done: Die Bestellung für {caller} wurde übergeben. Rufen Sie bei Verlust des Telefons bitte sofort den Service Desk an.
