# Services that the starter pack makes. They start in the pipeline: each goes live once it has an owner, a service level, a support team and a
# continuity class. Prices are in minor units (cents) of the currency.
- key: exchange
  title: E-mail and calendar (Microsoft Exchange)
  category: E-mail and collaboration
  team: workplace
  provider: Microsoft
  price_model: per_unit
  price: 690
  currency: EUR
  continuity_class: essential
  description: |
    Mailbox, calendar and contacts for every employee, on computers and phones.

    Shared mailboxes and distribution lists can be requested for teams.
  features: |
    - 50 GB mailbox with archive
    - Calendar sharing and room booking
    - Spam and malware filter
    - Access from phone, browser and desktop
- key: google-workspace
  title: Collaboration suite (Google Workspace)
  category: E-mail and collaboration
  team: workplace
  provider: Google
  price_model: per_unit
  price: 1150
  currency: EUR
  continuity_class: important
  description: |
    Shared documents, spreadsheets, video meetings and team drives for groups that work together across sites.
  features: |
    - Documents that several people edit at once
    - Video meetings with up to 150 people
    - Team drives with rights by group
- key: site-network
  title: Site network and connectivity
  category: Network and connectivity
  team: network
  price_model: monthly
  price: 42000
  currency: EUR
  continuity_class: critical
  description: |
    Wired and wireless network of a site and its connection to the other sites and the internet, with a second line where the site is critical.
  features: |
    - Wired network at every desk
    - Wireless network for staff and guests, kept apart
    - Two lines with automatic change-over at critical sites
- key: vpn
  title: Remote access (VPN)
  category: Network and connectivity
  team: network
  price_model: per_unit
  price: 350
  currency: EUR
  continuity_class: essential
  depends_on: [site-network, firewall]
  description: |
    Encrypted access to internal services from outside, with a second factor.
  features: |
    - Client for Windows, macOS and Linux
    - Second factor by app or key
- key: iaas
  title: Virtual servers (IaaS)
  category: Cloud computing
  team: platform
  price_model: per_unit
  price: 4900
  currency: EUR
  continuity_class: essential
  depends_on: [site-network]
  description: |
    Virtual servers with a chosen number of processors, memory and disk, ready within a working day.
  features: |
    - Linux and Windows images, patched monthly
    - Snapshot before every change
    - Monitoring with alerts to the owner
- key: saas
  title: Business applications (SaaS)
  category: Cloud computing
  team: platform
  price_model: per_unit
  price: 2500
  currency: EUR
  continuity_class: important
  description: |
    Applications that a provider runs for us: ordering, sign-in through our own accounts, licence control and a contact at the provider.
  features: |
    - Single sign-on
    - Yearly review of licences and contract
- key: file-storage
  title: File storage
  category: Storage and backup
  team: platform
  price_model: per_unit
  price: 200
  currency: EUR
  continuity_class: essential
  depends_on: [site-network]
  description: |
    Team folders and personal folders on central storage, with earlier versions for 30 days.
  features: |
    - Rights by team
    - Earlier versions that people restore themselves
- key: backup
  title: Backup and restore
  category: Storage and backup
  team: platform
  price_model: per_unit
  price: 900
  currency: EUR
  continuity_class: critical
  depends_on: [file-storage]
  description: |
    Daily backup of servers, databases and file storage, with a copy at a second site and one that cannot be altered. A restore is tried every quarter.
  features: |
    - 30 daily, 12 monthly copies
    - One copy offline
    - Restore of a single file within four hours
- key: firewall
  title: Firewall
  category: Security
  team: network
  price_model: monthly
  price: 18000
  currency: EUR
  continuity_class: critical
  description: |
    Protection of the site's connection to the internet: rules, intrusion detection and a log that is kept for a year.
  features: |
    - Changes to rules within two working days
    - Emergency block within 30 minutes
- key: antivirus
  title: Antivirus and endpoint protection
  category: Security
  team: network
  price_model: per_unit
  price: 280
  currency: EUR
  continuity_class: essential
  description: |
    Protection of computers and servers against malware, with quarantine and a report to the service desk.
  features: |
    - Updated several times a day
    - Isolates an infected computer at once
- key: web-hosting
  title: Web hosting and CDN
  category: Web hosting and CDN
  team: platform
  price_model: monthly
  price: 7500
  currency: EUR
  continuity_class: important
  depends_on: [iaas]
  description: |
    Hosting of public and internal web sites, certificates included, delivered through a content delivery network close to the visitor.
  features: |
    - Certificates renewed automatically
    - Staging copy of every site
    - Traffic figures by month
- key: database
  title: Database management
  category: Database management
  team: platform
  price_model: per_unit
  price: 12000
  currency: EUR
  continuity_class: critical
  depends_on: [iaas, backup]
  description: |
    Set-up, tuning, patching and monitoring of databases (PostgreSQL, SQL Server, MariaDB), with restore to any minute of the last 14 days.
  features: |
    - Standby copy for critical databases
    - Restore to the minute
    - Yearly review of size and speed
- key: computers
  title: Computers
  category: Workplace
  team: workplace
  price_model: per_unit
  price: 3900
  currency: EUR
  continuity_class: important
  depends_on: [site-network]
  description: |
    A laptop or desktop computer with screen, keyboard and mouse, set up for the work that its user does. It is ours: we repair it, replace it after four years and take it back.

    Ask here for a new one, for another screen or more memory, and when something is broken.
  features: |
    - Ready on the first working day, when asked for a week before
    - A spare computer within four hours while yours is repaired
    - The disk is encrypted, and wiped when the computer goes
- key: printing
  title: Printers and scanners
  category: Workplace
  team: workplace
  price_model: monthly
  price: 4500
  currency: EUR
  continuity_class: deferrable
  depends_on: [site-network]
  description: |
    Printers on every floor that print, copy and scan to your mailbox. What you print waits until you are there.

    Tell us when one is out of toner or paper jams again and again: its number is on the label.
  features: |
    - Prints on any printer of the site
    - Toner replaced within a working day
    - Scans go to your mailbox or to a team's folder
- key: phones
  title: Phones and mobile contracts
  category: Workplace
  team: workplace
  price_model: per_unit
  price: 2200
  currency: EUR
  continuity_class: important
  description: |
    A number that rings at your desk, on the computer and on the mobile phone, and a mobile phone with a contract where the work needs one.

    A lost phone is blocked at once: call the service desk, at any hour.
  features: |
    - Calls and data in all countries of the EU
    - Voicemail sent by mail
    - Lost phones locked and wiped from afar
- key: accounts
  title: Accounts and passwords
  category: Access
  team: service-desk
  price_model: free
  price: 0
  currency: EUR
  continuity_class: critical
  description: |
    The account that you sign in with, and what it lets you do: applications, team folders and shared mailboxes.

    Ask here when somebody joins, moves to another team or leaves, and when a password is forgotten. For access to data its owner has to agree.
  features: |
    - New password within 15 minutes, after a call back
    - New accounts ready on the first working day
    - Access of people who leave ends on their last day
