label: Berlin, with a lunch break
zone: Europe/Berlin
week:
  monday: [09:00-12:30, 13:30-17:30]
  tuesday: [09:00-12:30, 13:30-17:30]
  wednesday: [09:00-12:30, 13:30-17:30]
  thursday: [09:00-12:30, 13:30-17:30]
  friday: [09:00-12:30, 13:30-17:30]
