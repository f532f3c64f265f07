# German texts of the starter services, by their key in ../services.yaml.
exchange:
  title: E-Mail und Kalender (Microsoft Exchange)
  category: E-Mail und Zusammenarbeit
  description: |
    Postfach, Kalender und Kontakte für alle Beschäftigten, am Rechner und am Telefon.

    Gemeinsame Postfächer und Verteiler für Teams gibt es auf Anfrage.
  features: |
    - Postfach mit 50 GB und Archiv
    - Kalender teilen, Räume buchen
    - Filter gegen Spam und Schadsoftware
    - Zugriff am Telefon, im Browser und am Rechner
google-workspace:
  title: Zusammenarbeit (Google Workspace)
  category: E-Mail und Zusammenarbeit
  description: |
    Gemeinsame Dokumente, Tabellen, Videokonferenzen und Ablagen für Gruppen, die über Standorte hinweg zusammenarbeiten.
  features: |
    - Gleichzeitiges Bearbeiten von Dokumenten
    - Videokonferenzen mit bis zu 150 Personen
    - Teamablagen mit Berechtigungen je Gruppe
site-network:
  title: Standortnetz
  category: Netzwerk und Verbindungen
  description: |
    LAN und WLAN eines Standorts mit Anbindung an die anderen Standorte und das Internet. Kritische Standorte haben eine Backup-Leitung.
  features: |
    - Netzanschluss an jedem Arbeitsplatz
    - Getrenntes WLAN für Beschäftigte und Gäste
    - Zwei Leitungen mit automatischem Failover an kritischen Standorten
vpn:
  title: Fernzugriff (VPN)
  category: Netzwerk und Verbindungen
  description: |
    Verschlüsselter Zugriff auf interne Dienste von unterwegs, mit Zwei-Faktor-Authentifizierung.
  features: |
    - Client für Windows, macOS und Linux
    - Zweiter Faktor per App oder Sicherheitsschlüssel
iaas:
  title: Virtuelle Server (IaaS)
  category: Cloud
  description: |
    Virtuelle Server mit Prozessoren, Arbeitsspeicher und Speicherplatz nach Bedarf, bereitgestellt innerhalb eines Arbeitstags.
  features: |
    - Linux- und Windows-Images, monatlich gepatcht
    - Snapshot vor jedem Change
    - Monitoring mit Alarmierung der Verantwortlichen
saas:
  title: Fachanwendungen (SaaS)
  category: Cloud
  description: |
    Anwendungen, die ein externer Anbieter betreibt. Der Service umfasst Beschaffung, Anmeldung mit dem Firmenkonto, Lizenzverwaltung und eine Ansprechperson beim Anbieter.
  features: |
    - Single Sign-on
    - Jährliche Lizenz- und Vertragsprüfung
file-storage:
  title: Dateiablage
  category: Speicher und Backup
  description: |
    Teamordner und persönliche Ordner auf zentralem Speicher. Frühere Versionen werden 30 Tage aufbewahrt.
  features: |
    - Berechtigungen je Team
    - Frühere Versionen selbst wiederherstellen
backup:
  title: Backup und Wiederherstellung
  category: Speicher und Backup
  description: |
    Tägliches Backup von Servern, Datenbanken und Dateiablage, mit einer Kopie an einem zweiten Standort und einer unveränderbaren Kopie. Die Wiederherstellung wird vierteljährlich getestet.
  features: |
    - 30 tägliche und 12 monatliche Sicherungen
    - Eine Offline-Kopie
    - Wiederherstellung einzelner Dateien innerhalb von vier Stunden
firewall:
  title: Firewall
  category: Sicherheit
  description: |
    Schützt die Internetanbindung des Standorts mit Firewall-Regeln und Angriffserkennung. Protokolle werden ein Jahr aufbewahrt.
  features: |
    - Regeländerungen innerhalb von zwei Arbeitstagen
    - Notfallsperre innerhalb von 30 Minuten
antivirus:
  title: Virenschutz
  category: Sicherheit
  description: |
    Schutz der Rechner und Server vor Schadsoftware, mit Quarantäne und Meldung an den Service Desk.
  features: |
    - Mehrmals täglich aktualisiert
    - Sofortige Isolierung infizierter Rechner
web-hosting:
  title: Webhosting und CDN
  category: Webhosting und CDN
  description: |
    Hosting öffentlicher und interner Websites, einschließlich Zertifikaten und Auslieferung über ein Content Delivery Network (CDN).
  features: |
    - Automatische Erneuerung der Zertifikate
    - Staging-Umgebung für jede Website
    - Monatliche Zugriffsstatistik
database:
  title: Datenbanken
  category: Datenbanken
  description: |
    Einrichtung, Optimierung, Patching und Monitoring von Datenbanken (PostgreSQL, SQL Server, MariaDB), mit Point-in-Time-Recovery für die letzten 14 Tage.
  features: |
    - Standby-Replikat für kritische Datenbanken
    - Minutengenaue Wiederherstellung
    - Jährliche Kapazitäts- und Leistungsprüfung
computers:
  title: Computer
  category: Arbeitsplatz
  description: |
    Ein Laptop oder Desktop-Computer mit Bildschirm, Tastatur und Maus, passend zu Ihrer Tätigkeit eingerichtet. Das Gerät bleibt Firmeneigentum. Die IT repariert es, ersetzt es nach vier Jahren und nimmt es zurück.

    Über diesen Service bestellen Sie einen neuen Computer, einen weiteren Bildschirm oder mehr Arbeitsspeicher und melden Defekte.
  features: |
    - Einsatzbereit am ersten Arbeitstag bei einer Woche Vorlauf
    - Leihgerät innerhalb von vier Stunden bei Reparaturen
    - Verschlüsselte Festplatte, gelöscht bei der Rückgabe
printing:
  title: Drucker und Scanner
  category: Arbeitsplatz
  description: |
    Multifunktionsgeräte auf jeder Etage zum Drucken, Kopieren und Scannen an E-Mail. Druckaufträge werden erst ausgegeben, wenn Sie sie am Gerät freigeben.

    Wenn Sie leeren Toner oder wiederholten Papierstau melden, geben Sie bitte die Nummer auf dem Geräteetikett an.
  features: |
    - Druck an jedem Drucker des Standorts
    - Tonerwechsel innerhalb eines Arbeitstags
    - Scannen an E-Mail oder in einen Teamordner
phones:
  title: Telefone und Mobilfunk
  category: Arbeitsplatz
  description: |
    Eine Rufnummer für Tischtelefon, Rechner und Mobiltelefon. Wenn Ihre Tätigkeit es erfordert, erhalten Sie ein Mobiltelefon mit Vertrag.

    Bei Verlust Ihres Telefons erreichen Sie den Service Desk rund um die Uhr. Wir sperren das Gerät sofort.
  features: |
    - Telefonie und Daten in allen EU-Ländern
    - Sprachnachrichten als E-Mail
    - Fernsperrung und Fernlöschung bei Verlust
accounts:
  title: Konten und Passwörter
  category: Zugriff
  description: |
    Ihr Benutzerkonto und seine Berechtigungen für Anwendungen, Teamordner und gemeinsame Postfächer.

    Nutzen Sie diesen Service bei Eintritt, Teamwechsel oder Austritt von Beschäftigten und bei vergessenen Passwörtern. Der Zugriff auf Daten erfordert die Genehmigung der Datenverantwortlichen.
  features: |
    - Neues Passwort innerhalb von 15 Minuten, nach Rückruf zur Identitätsprüfung
    - Neue Konten bereit am ersten Arbeitstag
    - Entzug der Berechtigungen am letzten Arbeitstag
