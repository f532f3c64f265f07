label: Screen
icon: screen
attributes:
  - key: diagonal
    label: Diagonal
    type: number
    unit: in
relations: [connected_to]
