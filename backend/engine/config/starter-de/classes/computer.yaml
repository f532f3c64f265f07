label: Computer
icon: computer
attributes:
  - key: operating_system
    label: Betriebssystem
    type: text
  - key: processor
    label: Prozessor
    type: text
  - key: memory
    label: Arbeitsspeicher
    type: number
    unit: GB
  - key: disk
    label: Festplatte
    type: number
    unit: GB
  - key: ip_address
    label: IP-Adresse
    type: text
  - key: mac_address
    label: MAC-Adresse
    type: text
  - key: disk_encrypted
    label: Festplatte verschlüsselt
    type: yes_no
  - key: virus_guard_current
    label: Virenschutz aktuell
    type: yes_no
relations: [hosts, connected_to, depends_on, needed_by, backed_up_by]
