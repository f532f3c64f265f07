label: Bildschirm
icon: screen
attributes:
  - key: diagonal
    label: Diagonale
    type: number
    unit: in
relations: [connected_to]
