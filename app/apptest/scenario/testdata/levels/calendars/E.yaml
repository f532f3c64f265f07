label: London, nights
zone: Europe/London
week:
  monday: [22:00-06:00]
  tuesday: [22:00-06:00]
  wednesday: [22:00-06:00]
  thursday: [22:00-06:00]
  friday: [22:00-06:00]
