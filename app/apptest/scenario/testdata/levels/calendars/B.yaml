label: New York
zone: America/New_York
week:
  monday: [09:00-17:00]
  tuesday: [09:00-17:00]
  wednesday: [09:00-17:00]
  thursday: [09:00-17:00]
  friday: [09:00-17:00]
exceptions:
  - {date: 2026-07-03, name: Independence Day}
  - {date: 2026-11-26, name: Thanksgiving}
