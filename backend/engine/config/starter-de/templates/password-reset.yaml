label: Passwort zurücksetzen
kind: incident
description: Jemand kann sich nicht anmelden.
fields:
  title: Anmeldung geht nicht
  category: access
  subcategory: Passwort
  impact: "3"
  urgency: "1"
  channel: phone
  description: |
    Welches Konto, und welche Meldung erscheint?

    Identität geprüft durch:
tags: [Anmeldung]
