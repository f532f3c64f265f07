label: Berlin, Monday to Friday
zone: Europe/Berlin
week:
  monday: [08:00-18:00]
  tuesday: [08:00-18:00]
  wednesday: [08:00-18:00]
  thursday: [08:00-18:00]
  friday: [08:00-18:00]
exceptions:
  - {date: 2026-04-03, name: Good Friday}
  - {date: 2026-04-06, name: Easter Monday}
  - {date: 2026-05-01, name: Labour Day}
  - {date: 2026-05-14, name: Ascension Day}
  - {date: 2026-05-25, name: Whit Monday}
  - {date: 2026-12-24, name: Christmas Eve, windows: [08:00-12:00]}
  - {date: 2026-12-25, name: Christmas Day}
