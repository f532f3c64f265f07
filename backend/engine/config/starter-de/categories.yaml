categories:
  - key: access
    label: Zugänge und Konten
    subcategories: [Neues Konto, Berechtigung, Passwort, Multi-Faktor-Authentifizierung, Austritt]
  - key: hardware
    label: Hardware
    subcategories: [Laptop oder PC, Bildschirm, Drucker oder Scanner, Telefon, Dockingstation, Anderes Gerät]
  - key: software
    label: Software
    subcategories: [Installation, Lizenz, Fehler, Aktualisierung, Bedienung]
  - key: mail
    label: E-Mail und Zusammenarbeit
    subcategories: [Postfach, Kalender, Gemeinsames Postfach, Besprechungen und Anrufe, Gemeinsame Dateien]
  - key: network
    label: Netzwerk und Verbindungen
    subcategories: [WLAN, Kabel, VPN, Internet, Namensauflösung, Firewall-Regel]
  - key: server
    label: Server und Cloud
    subcategories: [Virtuelle Maschine, Container-Plattform, Kapazität, Monitoring-Alarm]
  - key: storage
    label: Speicher und Backup
    subcategories: [Dateifreigabe, Wiederherstellung, Backup fehlgeschlagen, Kontingent]
  - key: database
    label: Datenbanken
    subcategories: [Performance, Zugriff, Wiederherstellung, Schemaänderung]
  - key: web
    label: Webhosting
    subcategories: [Seite nicht erreichbar, Zertifikat, Auslieferung (CDN), Bereitstellung]
  - key: security
    label: Sicherheit
    subcategories: [Verdächtige E-Mail, Schadsoftware, Verlorenes Gerät, Datenabfluss, Schwachstelle]
  - key: other
    label: Sonstiges
