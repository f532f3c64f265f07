# German texts of the starter teams, by their key in ../teams.yaml.
service-desk:
  title: Service Desk
  description: Zentrale Anlaufstelle für alle Benutzer. Nimmt Anrufe und E-Mails an, leistet First-Level-Support und leitet übrige Tickets weiter.
workplace:
  title: Arbeitsplatz und E-Mail
  description: Rechner, E-Mail, Kalender und Zusammenarbeit.
network:
  title: Netzwerk und Sicherheit
  description: Verbindungen zwischen den Standorten, WLAN, VPN, Firewall und Virenschutz.
platform:
  title: Server, Speicher und Datenbanken
  description: Cloud- und lokale Server, Backup, Webhosting und Datenbanken.
