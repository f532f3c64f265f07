label: Desktop
parent: computer
icon: desktop
