label: Monitor
icon: screen
attributes:
  - key: diagonal
    label: Screen size
    type: number
    unit: in
relations: [connected_to]
