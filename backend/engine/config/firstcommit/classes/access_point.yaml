label: Access point
parent: network_device
icon: access-point
