label: Berlin, around the clock
zone: Europe/Berlin
week:
  monday: [00:00-24:00]
  tuesday: [00:00-24:00]
  wednesday: [00:00-24:00]
  thursday: [00:00-24:00]
  friday: [00:00-24:00]
  saturday: [00:00-24:00]
  sunday: [00:00-24:00]
