label: Geschäftszeiten
zone: Europe/Berlin
week:
  monday: [08:00-18:00]
  tuesday: [08:00-18:00]
  wednesday: [08:00-18:00]
  thursday: [08:00-18:00]
  friday: [08:00-18:00]

# Tage mit abweichenden Zeiten. Ein Tag ohne „windows“ ist geschlossen.
exceptions:
  - date: 2026-12-24
    name: Heiligabend
    windows: [08:00-12:00]
  - date: 2027-03-26
    name: Karfreitag
  - date: 2027-03-29
    name: Ostermontag

# Jährliche Schließzeiten, einschließlich des letzten Tages.
closures:
  - from: 01-01
    to: 01-01
    name: Neujahr
  - from: 05-01
    to: 05-01
    name: Tag der Arbeit
  - from: 12-25
    to: 12-26
    name: Weihnachten
