label: Software-Release
kind: release
description: Mehrere Changes an einer Anwendung, die gemeinsam ausgerollt werden.
fields:
  title: "Release: "
  backout_plan: |
    Die vorherige Version bleibt verfügbar. Geben Sie an, wer bis wann über den Rückfall entscheidet und wie lange er dauert:
tasks:
  - title: Integrationstest auf dem Testsystem bestehen
    part: Test
    compulsory: true
  - title: Abnahmetest mit Benutzern bestehen
    part: Test
    compulsory: true
  - title: Rückfallplan testen
    part: Test
    compulsory: true
  - title: Service Desk über Neuerungen und zu erwartende Fragen informieren
    part: Schulung
    compulsory: true
  - title: Artikel und Screenshots aktualisieren
    part: Schulung
  - title: Release ausrollen
    part: Rollout
  - title: Störungen drei Tage lang beobachten
    part: Rollout
