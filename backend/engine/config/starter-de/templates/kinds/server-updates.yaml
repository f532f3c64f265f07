label: Sicherheitsupdates für Server
kind: change
description: Installation der Herstellerupdates, Server für Server im jeweiligen Wartungsfenster.
fields:
  type: standard
  title: "Sicherheitsupdates: "
  outage: "yes"
  reason: Bekannte Sicherheitslücken werden geschlossen.
  plan: |
    1. Snapshot erstellen.
    2. Updates installieren und neu starten.
    3. Services auf dem Server testen.
  test_plan: Alle Services auf dem Server antworten.
  backout_plan: Auf den Snapshot zurücksetzen.
tasks:
  - title: Snapshot erstellen
    part: Vorbereitung
    compulsory: true
  - title: Updates installieren und neu starten
    part: Umsetzung
  - title: Alle Services auf dem Server testen
    part: Nachbereitung
  - title: Snapshot nach drei Tagen entfernen
    part: Nachbereitung
