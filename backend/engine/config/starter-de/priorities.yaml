# Die Priorität ergibt sich aus Auswirkung und Dringlichkeit. Mehr von einer macht ein Ticket nie unwichtiger.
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
    means: Die Arbeit steht, und es gibt keinen Umweg
  - key: "2"
    label: Mittel
    means: Die Arbeit geht mit Mühe weiter
  - key: "3"
    label: Niedrig
    means: Es kann warten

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

# Eine Zeile je Auswirkung, darin eine Priorität je Dringlichkeit.
matrix:
  - ["1", "2", "3"]
  - ["2", "3", "4"]
  - ["3", "4", "5"]
