# Auswahlwerte für Felder, die keine eigene Datei haben.
choices:
  channel:
    - key: phone
      label: Telefon
    - key: email
      label: E-Mail
    - key: walk_in
      label: Persönlich
    - key: self_service
      label: Self-Service
    - key: chat
      label: Chat
    - key: monitoring
      label: Monitoring
  resolution_code:
    - key: solved
      label: Dauerhaft gelöst
      means: Die Ursache wurde beseitigt
    - key: workaround
      label: Mit Workaround gelöst
      means: Die Ursache besteht weiterhin
    - key: explained
      label: Auskunft erteilt
      means: Es lag kein Fehler vor, die anfragende Person wurde beraten
    - key: duplicate
      label: Duplikat
    - key: external
      label: Durch Lieferanten gelöst
    - key: not_reproducible
      label: Nicht reproduzierbar
    - key: went_away
      label: Tritt nicht mehr auf
  continuity_class:
    - key: critical
      label: Kritisch
      means: Wiederanlauf innerhalb von 4 Stunden
    - key: essential
      label: Wesentlich
      means: Wiederanlauf innerhalb von 1 Arbeitstag
    - key: important
      label: Wichtig
      means: Wiederanlauf innerhalb von 3 Arbeitstagen
    - key: deferrable
      label: Aufschiebbar
      means: Wiederanlauf innerhalb von 2 Wochen
  price_model:
    - key: one_off
      label: Einmalig
    - key: monthly
      label: Pro Monat
    - key: per_unit
      label: Pro Einheit und Monat
    - key: free
      label: Kostenlos
