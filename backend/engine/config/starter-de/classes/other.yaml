label: Anderes Gerät
icon: device
