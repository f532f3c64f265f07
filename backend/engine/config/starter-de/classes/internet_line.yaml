label: Internetanschluss
icon: internet
attributes:
  - key: line_number
    label: Leitungsnummer
    type: text
  - key: bandwidth
    label: Bandbreite
    type: number
    unit: Mbit/s
relations: [connected_to, depends_on, needed_by]
