label: Desktop-Computer
parent: computer
icon: desktop
