label: Printer
icon: printer
attributes:
  - key: ip_address
    label: IP address
    type: text
  - key: mac_address
    label: MAC address
    type: text
relations: [connected_to, depends_on, needed_by]
