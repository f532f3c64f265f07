label: Server
parent: computer
icon: server
attributes:
  - key: processors
    label: Processors
    type: number
  - key: cores
    label: Cores per processor
    type: number
relations: [hosts, connected_to, depends_on, needed_by, backed_up_by, backs_up]
