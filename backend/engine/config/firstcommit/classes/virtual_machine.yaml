label: Virtual machine
parent: computer
icon: virtual-machine
relations: [runs_on, hosts, depends_on, needed_by, backed_up_by, backs_up]
