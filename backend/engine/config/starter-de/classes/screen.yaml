label: Bildschirm
icon: screen
attributes:
  - key: diagonal
    label: Bildschirmgröße
    type: number
    unit: Zoll
relations: [connected_to]
