# Die Priorität ergibt sich aus Auswirkung und Dringlichkeit. Ein höherer Wert darf nie zu einer niedrigeren Priorität führen.
impacts:
  - key: "1"
    label: Hoch
    means: Ein Standort, eine ganze Abteilung oder Kunden
  - key: "2"
    label: Mittel
    means: Ein Team oder mehrere Personen
  - key: "3"
    label: Niedrig
    means: Eine Person

urgencies:
  - key: "1"
    label: Hoch
    means: Arbeiten ist nicht möglich, und es gibt keinen Workaround
  - key: "2"
    label: Mittel
    means: Arbeiten ist nur eingeschränkt möglich
  - key: "3"
    label: Niedrig
    means: Nicht zeitkritisch

priorities:
  - key: "1"
    label: Kritisch
  - key: "2"
    label: Hoch
  - key: "3"
    label: Mittel
  - key: "4"
    label: Niedrig
  - key: "5"
    label: Sehr niedrig

# Eine Zeile pro Auswirkung, darin eine Priorität pro Dringlichkeit.
matrix:
  - ["1", "2", "3"]
  - ["2", "3", "4"]
  - ["3", "4", "5"]
