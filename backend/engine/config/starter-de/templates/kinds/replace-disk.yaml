label: Defekte Festplatte tauschen
kind: change
description: Tausch einer Festplatte in einem redundanten Verbund. Vorab genehmigt, ohne Auswirkung auf Benutzer.
fields:
  type: standard
  title: "Festplatte tauschen: "
  outage: "no"
  reason: Der Verbund läuft ohne Redundanz, und ein weiterer Ausfall würde zu Datenverlust führen.
  plan: |
    1. Festplatte anhand von Fehler-LED und Seriennummer identifizieren.
    2. Festplatte entnehmen und die neue einsetzen.
    3. Verbund überwachen, bis der Rebuild abgeschlossen ist.
  test_plan: Der Verbund meldet einen fehlerfreien Zustand, und die Fehler-LED ist aus.
  backout_plan: Die alte Festplatte wieder einsetzen. Der Verbund bleibt im bisherigen Zustand.
tasks:
  - title: Letzte Sicherung prüfen
    part: Vorbereitung
    compulsory: true
  - title: Festplatte tauschen
    part: Umsetzung
  - title: Abschluss des Rebuilds abwarten
    part: Umsetzung
  - title: Neue Seriennummer am Asset erfassen
    part: Nachbereitung
