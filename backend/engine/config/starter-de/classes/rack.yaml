label: Rack
icon: rack
attributes:
  - key: units
    label: Höhe
    type: number
    unit: HE
relations: [connected_to]
