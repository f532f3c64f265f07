label: Eintritt
kind: request
description: Alles, was neue Beschäftigte am ersten Arbeitstag benötigen.
fields:
  title: "Eintritt: "
  category: access
  subcategory: Neues Konto
  impact: "3"
  urgency: "3"
  channel: self_service
  description: |
    Name, Team, erster Arbeitstag:

    - [ ] Konto und Postfach
    - [ ] Laptop, Bildschirm, Telefon
    - [ ] Gruppen und gemeinsame Ordner
    - [ ] Zutrittskarte
tags: [Eintritt]
