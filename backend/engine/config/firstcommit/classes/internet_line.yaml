label: Internet line
icon: internet
attributes:
  - key: line_number
    label: Line number
    type: text
  - key: bandwidth
    label: Bandwidth
    type: number
    unit: Mbit/s
relations: [connected_to, depends_on, needed_by]
