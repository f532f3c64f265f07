label: Neue Kollegin, neuer Kollege
kind: request
description: Alles, was jemand Neues am ersten Tag braucht.
fields:
  title: "Neu im Team: "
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
