# Die Teams des Starterpakets, nach ihrem Schlüssel in ../teams.yaml.
service-desk:
  title: Service Desk
  description: Die erste Anlaufstelle für alle. Nimmt Anrufe und Mails an, löst sofort, was geht, und gibt den Rest weiter.
workplace:
  title: Arbeitsplatz und Mail
  description: Rechner, Mail, Kalender und Zusammenarbeit.
network:
  title: Netz und Sicherheit
  description: Verbindungen zwischen den Standorten, WLAN, VPN, Firewall und Virenschutz.
platform:
  title: Server, Speicher und Datenbanken
  description: Server in der Cloud und im Haus, Backup, Webhosting und Datenbanken.
