label: Netzwerkgerät
icon: network
attributes:
  - key: ports
    label: Anschlüsse
    type: number
  - key: firmware
    label: Firmware
    type: text
  - key: ip_address
    label: IP-Adresse
    type: text
  - key: mac_address
    label: MAC-Adresse
    type: text
relations: [connected_to, depends_on, needed_by]
