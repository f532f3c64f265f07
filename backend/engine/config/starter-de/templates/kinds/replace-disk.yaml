label: Defekte Festplatte tauschen
kind: change
description: Eine Platte eines Verbunds, der ohne sie weiterläuft. Vorab genehmigt, niemand merkt etwas.
fields:
  type: standard
  title: "Festplatte tauschen: "
  outage: "no"
  reason: Der Verbund läuft, doch ein weiterer Ausfall kostet die Daten.
  plan: |
    1. Die Platte an Lämpchen und Seriennummer finden.
    2. Herausnehmen, die neue einsetzen.
    3. Den Verbund beobachten, bis er wieder vollständig ist.
  test_plan: Der Verbund meldet sich vollständig, das Lämpchen ist aus.
  backout_plan: Die alte Platte kommt wieder hinein, der Verbund bleibt, wie er war.
tasks:
  - title: Das letzte Backup ist vollständig
    part: Vorher
    compulsory: true
  - title: Platte tauschen
    part: Arbeit
  - title: Warten, bis der Verbund wieder vollständig ist
    part: Arbeit
  - title: Neue Seriennummer beim Asset eintragen
    part: Nachher
