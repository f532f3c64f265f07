label: Tablet
parent: computer
icon: tablet
