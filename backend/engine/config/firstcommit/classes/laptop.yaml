label: Laptop
parent: computer
icon: laptop
