label: Sicherheitsupdates eines Servers
kind: change
description: Die Updates des Herstellers, ein Server nach dem anderen, in seiner Wartungszeit.
fields:
  type: standard
  title: "Sicherheitsupdates: "
  outage: "yes"
  reason: Bekannte Lücken werden geschlossen.
  plan: |
    1. Einen Snapshot anlegen.
    2. Updates einspielen, neu starten.
    3. Ausprobieren, was darauf läuft.
  test_plan: Jeder Service darauf antwortet.
  backout_plan: Zurück zum Snapshot.
tasks:
  - title: Snapshot anlegen
    part: Vorher
    compulsory: true
  - title: Updates einspielen und neu starten
    part: Arbeit
  - title: Jeden Service ausprobieren, der darauf läuft
    part: Nachher
  - title: Snapshot nach drei Tagen entfernen
    part: Nachher
