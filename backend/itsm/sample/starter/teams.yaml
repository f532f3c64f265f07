# The teams of the starter pack.
- key: service-desk
  title: Service Desk
  description: Single point of contact for all users. Handles calls and email, provides first-line support and escalates other tickets.
- key: workplace
  title: Workplace and Messaging
  description: Computers, email, calendars and collaboration.
- key: network
  title: Network and Security
  description: Connections between sites, wireless, VPN, firewall and antivirus.
- key: platform
  title: Servers, Storage and Databases
  description: Cloud and on-premises servers, backup, web hosting and databases.
