label: Software-Release
kind: release
description: Mehrere Änderungen eines Programms, die zusammen ausgerollt werden.
fields:
  title: "Release: "
  backout_plan: |
    Die vorige Version bleibt greifbar. Wer über den Rückweg entscheidet, bis wann, und wie lange er dauert:
tasks:
  - title: Alles läuft auf dem Testsystem zusammen
    part: Test
    compulsory: true
  - title: Leute, die täglich damit arbeiten, haben es ausprobiert
    part: Test
    compulsory: true
  - title: Der Rückweg ist ausprobiert
    part: Test
    compulsory: true
  - title: Der Service Desk weiß, was sich ändert und was gefragt wird
    part: Schulung
    compulsory: true
  - title: Artikel und Bilder zeigen die neue Version
    part: Schulung
  - title: Ausrollen
    part: Rollout
  - title: Drei Tage auf Störungen achten
    part: Rollout
