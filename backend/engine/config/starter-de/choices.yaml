# Was in Feldern zur Wahl steht, die keine eigene Datei haben.
choices:
  channel:
    - key: phone
      label: Telefon
    - key: email
      label: Mail
    - key: walk_in
      label: Persönlich
    - key: self_service
      label: Selbstbedienung
    - key: chat
      label: Chat
    - key: monitoring
      label: Überwachung
  resolution_code:
    - key: solved
      label: Endgültig gelöst
      means: Die Ursache ist weg
    - key: workaround
      label: Mit Umweg gelöst
      means: Die Ursache ist noch da
    - key: explained
      label: Erklärt
      means: Nichts war kaputt; die Person weiß es jetzt
    - key: duplicate
      label: Doppelt
    - key: external
      label: Von einem Dienstleister gelöst
    - key: not_reproducible
      label: Nicht nachstellbar
    - key: went_away
      label: Von selbst verschwunden
  continuity_class:
    - key: critical
      label: Kritisch
      means: Binnen 4 Stunden zurück
    - key: essential
      label: Wesentlich
      means: Binnen eines Arbeitstags zurück
    - key: important
      label: Wichtig
      means: Binnen dreier Arbeitstage zurück
    - key: deferrable
      label: Aufschiebbar
      means: Kann zwei Wochen warten
  price_model:
    - key: one_off
      label: Einmalig
    - key: monthly
      label: Je Monat
    - key: per_unit
      label: Je Stück und Monat
    - key: free
      label: Kostenlos
