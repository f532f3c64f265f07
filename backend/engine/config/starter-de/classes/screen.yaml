label: Bildschirm
icon: screen
attributes:
  - key: diagonal
    label: Bildschirmgröße
    type: number
    unit: in
relations: [connected_to]
