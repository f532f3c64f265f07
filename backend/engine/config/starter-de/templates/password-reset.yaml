label: Passwort zurücksetzen
kind: incident
description: Ein Benutzer kann sich nicht anmelden.
fields:
  title: Anmeldung nicht möglich
  category: access
  subcategory: Passwort
  impact: "3"
  urgency: "1"
  channel: phone
  description: |
    Welches Konto ist betroffen, und wie lautet die Fehlermeldung?

    Identität geprüft durch:
tags: [Anmeldung]
