label: Server
parent: computer
icon: server
attributes:
  - key: processors
    label: Prozessoren
    type: number
  - key: cores
    label: Kerne pro Prozessor
    type: number
relations: [hosts, connected_to, depends_on, needed_by, backed_up_by, backs_up]
