label: Access Point
parent: network_device
icon: access-point
