label: Rack
icon: rack
attributes:
  - key: units
    label: Höhe
    type: number
    unit: U
relations: [connected_to]
