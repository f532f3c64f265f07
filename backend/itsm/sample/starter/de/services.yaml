# Die Texte der Services des Starterpakets, nach ihrem Schlüssel in ../services.yaml.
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
  title: Gemeinsam arbeiten (Google Workspace)
  category: E-Mail und Zusammenarbeit
  description: |
    Gemeinsame Dokumente, Tabellen, Videokonferenzen und Ablagen für Gruppen, die über Standorte hinweg zusammenarbeiten.
  features: |
    - Dokumente, an denen mehrere gleichzeitig schreiben
    - Videokonferenzen mit bis zu 150 Personen
    - Ablagen für Teams mit Rechten je Gruppe
site-network:
  title: Standortnetz
  category: Netz und Verbindung
  description: |
    Kabelnetz und WLAN eines Standorts und seine Verbindung zu den anderen Standorten und ins Internet; wo ein Ausfall den Betrieb trifft, mit einer zweiten Leitung.
  features: |
    - Netzanschluss an jedem Arbeitsplatz
    - Getrenntes WLAN für Beschäftigte und Gäste
    - Zwei Leitungen mit selbsttätigem Wechsel an wichtigen Standorten
vpn:
  title: Zugang von unterwegs (VPN)
  category: Netz und Verbindung
  description: |
    Verschlüsselter Zugang zu internen Diensten von außen, mit zweitem Faktor.
  features: |
    - Programm für Windows, macOS und Linux
    - Zweiter Faktor per App oder Sicherheitsschlüssel
iaas:
  title: Virtuelle Server (IaaS)
  category: Cloud
  description: |
    Virtuelle Server mit Prozessoren, Speicher und Platte nach Bedarf, innerhalb eines Arbeitstags bereit.
  features: |
    - Vorlagen für Linux und Windows, jeden Monat aktualisiert
    - Sicherungspunkt vor jeder Änderung
    - Überwachung, die die Verantwortlichen alarmiert
saas:
  title: Fachanwendungen (SaaS)
  category: Cloud
  description: |
    Anwendungen, die ein Anbieter für uns betreibt: Bestellung, Anmeldung mit dem eigenen Konto, Überblick über die Lizenzen und eine Ansprechperson beim Anbieter.
  features: |
    - Eine Anmeldung für alles
    - Lizenzen und Vertrag werden jedes Jahr geprüft
file-storage:
  title: Dateiablage
  category: Speicher und Backup
  description: |
    Ordner für Teams und eigene Ordner auf zentralem Speicher, mit früheren Versionen der letzten 30 Tage.
  features: |
    - Rechte je Team
    - Frühere Versionen, die jeder selbst zurückholt
backup:
  title: Backup und Wiederherstellung
  category: Speicher und Backup
  description: |
    Tägliches Backup von Servern, Datenbanken und Dateiablage, mit einer Kopie an einem zweiten Standort und einer, die niemand ändern kann. Jedes Quartal wird eine Wiederherstellung geübt.
  features: |
    - 30 tägliche und 12 monatliche Kopien
    - Eine Kopie ohne Verbindung zum Netz
    - Eine einzelne Datei ist binnen vier Stunden zurück
firewall:
  title: Firewall
  category: Sicherheit
  description: |
    Schutz der Verbindung des Standorts zum Internet: Regeln, Erkennung von Angriffen und ein Protokoll, das ein Jahr aufbewahrt wird.
  features: |
    - Neue Regeln binnen zwei Arbeitstagen
    - Sperre im Notfall binnen 30 Minuten
antivirus:
  title: Virenschutz
  category: Sicherheit
  description: |
    Schutz der Rechner und Server vor Schadsoftware, mit Quarantäne und Meldung an den Service Desk.
  features: |
    - Mehrmals täglich aktualisiert
    - Trennt einen befallenen Rechner sofort vom Netz
web-hosting:
  title: Webhosting und CDN
  category: Webhosting und CDN
  description: |
    Betrieb öffentlicher und interner Websites samt Zertifikaten, ausgeliefert über ein Netz von Servern nahe bei den Besuchern.
  features: |
    - Zertifikate erneuern sich von selbst
    - Testfassung jeder Website
    - Zugriffszahlen je Monat
database:
  title: Datenbanken
  category: Datenbanken
  description: |
    Einrichtung, Pflege und Überwachung von Datenbanken (PostgreSQL, SQL Server, MariaDB); jeder Stand der letzten 14 Tage lässt sich auf die Minute genau wiederherstellen.
  features: |
    - Zweite Kopie in Bereitschaft für kritische Datenbanken
    - Wiederherstellung auf die Minute genau
    - Größe und Tempo werden jedes Jahr geprüft
computers:
  title: Computer
  category: Arbeitsplatz
  description: |
    Ein Laptop oder Desktop-Computer mit Bildschirm, Tastatur und Maus, eingerichtet für die Arbeit, die damit getan wird. Er gehört uns: Wir reparieren ihn, ersetzen ihn nach vier Jahren und nehmen ihn zurück.

    Melden Sie sich hier für einen neuen, für einen zweiten Bildschirm oder mehr Arbeitsspeicher, und wenn etwas kaputt ist.
  features: |
    - Bereit am ersten Arbeitstag, wenn er eine Woche vorher bestellt ist
    - Ersatz binnen vier Stunden, solange Ihrer repariert wird
    - Verschlüsselte Festplatte, gelöscht bei der Rückgabe
printing:
  title: Drucker und Scanner
  category: Arbeitsplatz
  description: |
    Drucker auf jedem Stockwerk, die drucken, kopieren und ins Postfach scannen. Was Sie drucken, wartet, bis Sie davorstehen.

    Sagen Sie Bescheid, wenn der Toner leer ist oder sich Papier immer wieder staut: Die Nummer steht auf dem Etikett.
  features: |
    - Druck an jedem Drucker des Standorts
    - Neuer Toner binnen eines Arbeitstags
    - Scans ins Postfach oder in die Ablage eines Teams
phones:
  title: Telefone und Mobilfunk
  category: Arbeitsplatz
  description: |
    Eine Nummer, die am Schreibtisch, am Rechner und am Mobiltelefon klingelt, und ein Mobiltelefon mit Vertrag, wo die Arbeit eines braucht.

    Ein verlorenes Telefon wird sofort gesperrt: Rufen Sie den Service Desk an, zu jeder Stunde.
  features: |
    - Telefonieren und Daten in allen Ländern der EU
    - Sprachnachrichten als E-Mail
    - Verlorene Telefone aus der Ferne gesperrt und gelöscht
accounts:
  title: Konten und Passwörter
  category: Zugang
  description: |
    Das Konto, mit dem Sie sich anmelden, und was es Ihnen erlaubt: Anwendungen, Ablagen von Teams und gemeinsame Postfächer.

    Melden Sie sich hier, wenn jemand anfängt, das Team wechselt oder geht, und wenn ein Passwort vergessen ist. Zugang zu Daten gibt es mit Zustimmung dessen, der für sie verantwortlich ist.
  features: |
    - Neues Passwort binnen 15 Minuten, nach einem Rückruf
    - Neue Konten bereit am ersten Arbeitstag
    - Der Zugang endet am letzten Arbeitstag
