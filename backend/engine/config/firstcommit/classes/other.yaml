label: Other device
icon: device
