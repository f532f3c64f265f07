label: Ein Konto für neue Beschäftigte
description: Alles, womit sich jemand am ersten Tag anmelden kann.
services: [Konten und Passwörter]
category: access
subcategory: Neues Konto
title: Konto für {name}
questions:
  - key: name
    label: Name
    type: text
    required: true
  - key: start
    label: Erster Tag
    type: date
    required: true
  - key: team
    label: Team
    type: text
    required: true
  - key: like
    label: Rechte wie
    type: text
    hint: Jemand mit denselben Aufgaben. Programme und Ordner werden übernommen.
  - key: kind
    label: Art des Vertrags
    type: choice
    required: true
    choices:
      - {key: employee, label: Angestellt}
      - {key: temporary, label: Befristet oder extern}
  - key: until
    label: Letzter Tag
    type: date
    required: true
    hint: An diesem Tag wird das Konto geschlossen.
    when: {kind: [temporary]}
  - key: more
    label: Was noch gebraucht wird
    type: long
approval:
  days: 3
  groups:
    - label: Verantwortlich für den Service
      owner: true
tasks:
  - key: account
    label: Konto und Postfach für {name} anlegen
  - key: rights
    label: Rechte wie {like} vergeben
    after: [account]
    when: {like: ["*"]}
  - key: end
    label: Konto endet am {until}
    after: [account]
    when: {kind: [temporary]}
  - key: password
    label: Erstes Passwort persönlich an {name} geben
    after: [account, rights, end]
done: Das Konto für {name} ist bereit.
