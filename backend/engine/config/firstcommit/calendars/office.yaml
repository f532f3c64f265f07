label: Office hours
zone: Europe/Berlin
week:
  monday: [08:00-18:00]
  tuesday: [08:00-18:00]
  wednesday: [08:00-18:00]
  thursday: [08:00-18:00]
  friday: [08:00-18:00]

# Single dates on which it is different. Windows left out means closed.
exceptions:
  - date: 2026-12-24
    name: Christmas Eve
    windows: [08:00-12:00]
  - date: 2027-03-26
    name: Good Friday
  - date: 2027-03-29
    name: Easter Monday

# Days closed in every year, the last one included.
closures:
  - from: 01-01
    to: 01-01
    name: New Year's Day
  - from: 05-01
    to: 05-01
    name: Labour Day
  - from: 12-25
    to: 12-26
    name: Christmas
