# Teams that the starter pack makes.
- key: service-desk
  title: Service Desk
  description: First contact for everyone. Takes calls and mail, solves what it can at once, hands on the rest.
- key: workplace
  title: Workplace and Messaging
  description: Computers, mail, calendars and collaboration.
- key: network
  title: Network and Security
  description: Connections between sites, wireless, VPN, firewall and antivirus.
- key: platform
  title: Servers, Storage and Databases
  description: Cloud and local servers, backup, web hosting and databases.
