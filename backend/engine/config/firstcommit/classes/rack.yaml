label: Rack
icon: rack
attributes:
  - key: units
    label: Height
    type: number
    unit: U
relations: [connected_to]
