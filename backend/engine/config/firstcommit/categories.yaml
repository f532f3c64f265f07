categories:
  - key: access
    label: Access and accounts
    subcategories: [New account, Permission, Password, Sign-in with a second factor, Leaver]
  - key: hardware
    label: Hardware
    subcategories: [Laptop or desktop, Monitor, Printer or scanner, Phone, Docking station, Other device]
  - key: software
    label: Software
    subcategories: [Installation, Licence, Fault, Update, How to]
  - key: mail
    label: Mail and collaboration
    subcategories: [Mailbox, Calendar, Shared mailbox, Meetings and calls, Shared files]
  - key: network
    label: Network and connectivity
    subcategories: [Wireless, Wired, VPN, Internet, Name resolution, Firewall rule]
  - key: server
    label: Servers and cloud
    subcategories: [Virtual machine, Container platform, Capacity, Monitoring alert]
  - key: storage
    label: Storage and backup
    subcategories: [File share, Restore, Backup failed, Quota]
  - key: database
    label: Databases
    subcategories: [Performance, Access, Restore, Schema change]
  - key: web
    label: Web hosting
    subcategories: [Site unreachable, Certificate, Content delivery, Deployment]
  - key: security
    label: Security
    subcategories: [Suspicious mail, Malware, Lost device, Data exposure, Vulnerability]
  - key: other
    label: Other
