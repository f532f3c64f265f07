label: Berlin, all seven days
zone: Europe/Berlin
week:
  monday: [08:00-18:00]
  tuesday: [08:00-18:00]
  wednesday: [08:00-18:00]
  thursday: [08:00-18:00]
  friday: [08:00-18:00]
  saturday: [08:00-18:00]
  sunday: [08:00-18:00]
