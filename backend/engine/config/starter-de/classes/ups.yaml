label: USV
icon: ups
attributes:
  - key: power
    label: Leistung
    type: number
    unit: VA
  - key: battery_changed_on
    label: Akku gewechselt am
    type: date
relations: [connected_to, needed_by]
