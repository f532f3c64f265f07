label: Computer
icon: computer
attributes:
  - key: operating_system
    label: Operating system
    type: text
  - key: processor
    label: Processor
    type: text
  - key: memory
    label: Memory
    type: number
    unit: GB
  - key: disk
    label: Disk
    type: number
    unit: GB
  - key: ip_address
    label: IP address
    type: text
  - key: mac_address
    label: MAC address
    type: text
  - key: disk_encrypted
    label: Disk encrypted
    type: yes_no
  - key: virus_guard_current
    label: Virus guard up to date
    type: yes_no
relations: [hosts, connected_to, depends_on, needed_by, backed_up_by]
