label: Storage system
icon: storage
attributes:
  - key: capacity
    label: Capacity
    type: number
    unit: TB
  - key: firmware
    label: Firmware
    type: text
  - key: ip_address
    label: IP address
    type: text
relations: [hosts, connected_to, depends_on, needed_by, backed_up_by, backs_up]
