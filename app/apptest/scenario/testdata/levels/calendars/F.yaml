label: Berlin, closed over New Year
zone: Europe/Berlin
week:
  monday: [08:00-18:00]
  tuesday: [08:00-18:00]
  wednesday: [08:00-18:00]
  thursday: [08:00-18:00]
  friday: [08:00-18:00]
closures:
  - {from: 12-24, to: 01-02, name: Year's end}
