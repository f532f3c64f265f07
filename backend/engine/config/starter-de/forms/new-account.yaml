label: Konto für neue Beschäftigte anfordern
description: Alles, was neue Beschäftigte für die Anmeldung am ersten Arbeitstag benötigen.
services: [Konten und Passwörter]
category: access
subcategory: Neues Konto
title: Konto für {name}
questions:
  - key: name
    label: Name der neuen Person
    type: text
    required: true
  - key: start
    label: Erster Arbeitstag
    type: date
    required: true
  - key: team
    label: Team
    type: text
    required: true
  - key: like
    label: Gleiche Berechtigungen wie
    type: text
    hint: Eine Person mit denselben Aufgaben. Ihr Zugriff auf Anwendungen und Ordner wird übernommen.
  - key: kind
    label: Beschäftigungsart
    type: choice
    required: true
    choices:
      - {key: employee, label: Angestellt}
      - {key: temporary, label: Befristet oder extern}
  - key: until
    label: Letzter Arbeitstag
    type: date
    required: true
    hint: An diesem Tag wird das Konto geschlossen.
    when: {kind: [temporary]}
  - key: more
    label: Weitere Anforderungen
    type: long
approval:
  days: 3
  groups:
    - label: Serviceverantwortliche Person
      owner: true
tasks:
  - key: account
    label: Konto und Postfach für {name} anlegen
  - key: rights
    label: Gleiche Berechtigungen wie {like} vergeben
    after: [account]
    when: {like: ["*"]}
  - key: end
    label: Ablauf des Kontos auf {until} setzen
    after: [account]
    when: {kind: [temporary]}
  - key: password
    label: Initialpasswort persönlich an {name} übergeben
    after: [account, rights, end]
done: Das Konto für {name} ist bereit.
