label: Drucker
icon: printer
attributes:
  - key: ip_address
    label: IP-Adresse
    type: text
  - key: mac_address
    label: MAC-Adresse
    type: text
relations: [connected_to, depends_on, needed_by]
