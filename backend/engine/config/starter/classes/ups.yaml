label: UPS
icon: ups
attributes:
  - key: power
    label: Power
    type: number
    unit: VA
  - key: battery_changed_on
    label: Battery replaced on
    type: date
relations: [connected_to, needed_by]
