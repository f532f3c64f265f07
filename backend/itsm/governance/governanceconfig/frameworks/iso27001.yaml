# Numbers and titles of Annex A of ISO/IEC 27001:2022, without its text. The German is no official translation.
label: ISO/IEC 27001:2022
entries:
  - number: A.5.1
    title: Policies for information security
    title_de: Richtlinien zur Informationssicherheit
    tier: data
    indicator: policies_read
    kinds: [policy]
  - number: A.5.2
    title: Information security roles and responsibilities
    title_de: Rollen und Verantwortlichkeiten
    tier: register
  - number: A.5.3
    title: Segregation of duties
    title_de: Aufgabentrennung
    tier: data
    indicator: duties_apart
    kinds: [access_right]
  - number: A.5.4
    title: Management responsibilities
    title_de: Verantwortung der Leitung
    tier: register
  - number: A.5.5
    title: Contact with authorities
    title_de: Kontakt mit Behörden
    tier: register
  - number: A.5.6
    title: Contact with special interest groups
    title_de: Kontakt mit Fachgruppen
    tier: register
  - number: A.5.7
    title: Threat intelligence
    title_de: Bedrohungsanalyse
    tier: register
  - number: A.5.8
    title: Information security in project management
    title_de: Sicherheit in Projekten
    tier: register
  - number: A.5.9
    title: Inventory of information and other associated assets
    title_de: Inventar der Informationen und Werte
    tier: data
    indicator: assets_placed
    kinds: [asset]
  - number: A.5.10
    title: Acceptable use of information and other associated assets
    title_de: Zulässiger Gebrauch
    tier: register
    kinds: [policy]
  - number: A.5.11
    title: Return of assets
    title_de: Rückgabe von Werten
    tier: register
    kinds: [asset]
  - number: A.5.12
    title: Classification of information
    title_de: Einstufung von Informationen
    tier: register
  - number: A.5.13
    title: Labelling of information
    title_de: Kennzeichnung von Informationen
    tier: register
  - number: A.5.14
    title: Information transfer
    title_de: Übermittlung von Informationen
    tier: register
  - number: A.5.15
    title: Access control
    title_de: Zugangssteuerung
    tier: register
    kinds: [access_right]
  - number: A.5.16
    title: Identity management
    title_de: Verwaltung von Identitäten
    tier: register
    kinds: [person]
  - number: A.5.17
    title: Authentication information
    title_de: Anmeldeinformationen
    tier: register
  - number: A.5.18
    title: Access rights
    title_de: Zugriffsrechte
    tier: data
    indicator: access_reviewed
    kinds: [access]
  - number: A.5.19
    title: Information security in supplier relationships
    title_de: Sicherheit bei Lieferanten
    tier: register
    kinds: [supplier]
  - number: A.5.20
    title: Addressing information security within supplier agreements
    title_de: Sicherheit in Lieferverträgen
    tier: register
    kinds: [contract]
  - number: A.5.21
    title: Managing information security in the ICT supply chain
    title_de: Sicherheit in der IKT-Lieferkette
    tier: register
  - number: A.5.22
    title: Monitoring, review and change management of supplier services
    title_de: Überwachung von Lieferantenleistungen
    tier: data
    indicator: suppliers_reliable
    kinds: [supplier]
  - number: A.5.23
    title: Information security for use of cloud services
    title_de: Sicherheit bei Cloud-Diensten
    tier: register
  - number: A.5.24
    title: Information security incident management planning and preparation
    title_de: Vorbereitung auf Sicherheitsvorfälle
    tier: register
    kinds: [plan]
  - number: A.5.25
    title: Assessment and decision on information security events
    title_de: Beurteilung von Sicherheitsereignissen
    tier: register
    kinds: [alert]
  - number: A.5.26
    title: Response to information security incidents
    title_de: Reaktion auf Sicherheitsvorfälle
    tier: register
    kinds: [incident]
  - number: A.5.27
    title: Learning from information security incidents
    title_de: Lernen aus Sicherheitsvorfällen
    tier: register
    kinds: [problem]
  - number: A.5.28
    title: Collection of evidence
    title_de: Sammeln von Beweisen
    tier: register
  - number: A.5.29
    title: Information security during disruption
    title_de: Sicherheit bei Störungen
    tier: register
    kinds: [plan]
  - number: A.5.30
    title: ICT readiness for business continuity
    title_de: IKT-Bereitschaft für den Notfall
    tier: data
    indicator: plans_exercised
    kinds: [plan]
  - number: A.5.31
    title: Legal, statutory, regulatory and contractual requirements
    title_de: Rechtliche und vertragliche Anforderungen
    tier: data
    indicator: obligations_served
    kinds: [obligation]
  - number: A.5.32
    title: Intellectual property rights
    title_de: Geistiges Eigentum
    tier: data
    indicator: licences_covered
    kinds: [licence]
  - number: A.5.33
    title: Protection of records
    title_de: Schutz von Aufzeichnungen
    tier: register
  - number: A.5.34
    title: Privacy and protection of PII
    title_de: Schutz personenbezogener Daten
    tier: data
    indicator: breaches_reported
    kinds: [processing]
  - number: A.5.35
    title: Independent review of information security
    title_de: Unabhängige Überprüfung
    tier: data
    indicator: findings_closed
    kinds: [audit]
  - number: A.5.36
    title: Compliance with policies, rules and standards for information security
    title_de: Einhaltung von Richtlinien und Normen
    tier: data
    indicator: controls_tested
    kinds: [control]
  - number: A.5.37
    title: Documented operating procedures
    title_de: Dokumentierte Betriebsabläufe
    tier: data
    indicator: articles_reviewed
    kinds: [article]
  - number: A.6.1
    title: Screening
    title_de: Überprüfung von Bewerbenden
    tier: register
  - number: A.6.2
    title: Terms and conditions of employment
    title_de: Beschäftigungsbedingungen
    tier: register
  - number: A.6.3
    title: Information security awareness, education and training
    title_de: Sensibilisierung und Schulung
    tier: register
  - number: A.6.4
    title: Disciplinary process
    title_de: Disziplinarverfahren
    tier: register
  - number: A.6.5
    title: Responsibilities after termination or change of employment
    title_de: Pflichten nach Austritt oder Wechsel
    tier: data
    indicator: access_removed
    kinds: [access]
  - number: A.6.6
    title: Confidentiality or non-disclosure agreements
    title_de: Vertraulichkeitsvereinbarungen
    tier: register
  - number: A.6.7
    title: Remote working
    title_de: Mobiles Arbeiten
    tier: register
  - number: A.6.8
    title: Information security event reporting
    title_de: Meldung von Sicherheitsereignissen
    tier: register
    kinds: [incident]
  - number: A.7.1
    title: Physical security perimeters
    title_de: Physische Sicherheitsbereiche
    tier: register
  - number: A.7.2
    title: Physical entry
    title_de: Zutritt
    tier: register
  - number: A.7.3
    title: Securing offices, rooms and facilities
    title_de: Sicherung von Räumen
    tier: register
  - number: A.7.4
    title: Physical security monitoring
    title_de: Physische Überwachung
    tier: register
  - number: A.7.5
    title: Protecting against physical and environmental threats
    title_de: Schutz vor physischen Gefahren und Umweltgefahren
    tier: register
  - number: A.7.6
    title: Working in secure areas
    title_de: Arbeit in Sicherheitsbereichen
    tier: register
  - number: A.7.7
    title: Clear desk and clear screen
    title_de: Aufgeräumter Arbeitsplatz und Bildschirmsperre
    tier: register
  - number: A.7.8
    title: Equipment siting and protection
    title_de: Aufstellung und Schutz von Geräten
    tier: register
  - number: A.7.9
    title: Security of assets off-premises
    title_de: Schutz von Assets außerhalb des Standorts
    tier: register
  - number: A.7.10
    title: Storage media
    title_de: Speichermedien
    tier: register
  - number: A.7.11
    title: Supporting utilities
    title_de: Versorgungseinrichtungen
    tier: register
  - number: A.7.12
    title: Cabling security
    title_de: Sichere Verkabelung
    tier: register
  - number: A.7.13
    title: Equipment maintenance
    title_de: Wartung von Geräten
    tier: register
  - number: A.7.14
    title: Secure disposal or re-use of equipment
    title_de: Entsorgung und Wiederverwendung
    tier: register
    kinds: [asset]
  - number: A.8.1
    title: User endpoint devices
    title_de: Endgeräte
    tier: register
    kinds: [asset]
  - number: A.8.2
    title: Privileged access rights
    title_de: Privilegierte Zugriffsrechte
    tier: register
    kinds: [access_right]
  - number: A.8.3
    title: Information access restriction
    title_de: Beschränkter Zugriff auf Informationen
    tier: register
  - number: A.8.4
    title: Access to source code
    title_de: Zugriff auf Quellcode
    tier: register
  - number: A.8.5
    title: Secure authentication
    title_de: Sichere Anmeldung
    tier: register
  - number: A.8.6
    title: Capacity management
    title_de: Kapazitätssteuerung
    tier: register
    kinds: [measurement]
  - number: A.8.7
    title: Protection against malware
    title_de: Schutz vor Schadsoftware
    tier: register
  - number: A.8.8
    title: Management of technical vulnerabilities
    title_de: Umgang mit technischen Schwachstellen
    tier: data
    indicator: assets_patched
    kinds: [asset]
  - number: A.8.9
    title: Configuration management
    title_de: Konfigurationsmanagement
    tier: register
    kinds: [asset]
  - number: A.8.10
    title: Information deletion
    title_de: Löschung von Informationen
    tier: register
    kinds: [retention_rule]
  - number: A.8.11
    title: Data masking
    title_de: Datenmaskierung
    tier: register
  - number: A.8.12
    title: Data leakage prevention
    title_de: Verhinderung von Datenabfluss
    tier: register
  - number: A.8.13
    title: Information backup
    title_de: Datensicherung
    tier: data
    indicator: backups_restored
  - number: A.8.14
    title: Redundancy of information processing facilities
    title_de: Redundanz
    tier: data
    indicator: services_available
  - number: A.8.15
    title: Logging
    title_de: Protokollierung
    tier: register
  - number: A.8.16
    title: Monitoring activities
    title_de: Überwachung
    tier: register
    kinds: [check, alert]
  - number: A.8.17
    title: Clock synchronization
    title_de: Zeitsynchronisation
    tier: register
  - number: A.8.18
    title: Use of privileged utility programs
    title_de: Privilegierte Hilfsprogramme
    tier: register
  - number: A.8.19
    title: Installation of software on operational systems
    title_de: Softwareinstallation auf Produktivsystemen
    tier: register
    kinds: [release]
  - number: A.8.20
    title: Networks security
    title_de: Netzsicherheit
    tier: register
  - number: A.8.21
    title: Security of network services
    title_de: Sicherheit von Netzdiensten
    tier: register
  - number: A.8.22
    title: Segregation of networks
    title_de: Trennung von Netzen
    tier: register
  - number: A.8.23
    title: Web filtering
    title_de: Webfilter
    tier: register
  - number: A.8.24
    title: Use of cryptography
    title_de: Einsatz von Kryptografie
    tier: register
  - number: A.8.25
    title: Secure development life cycle
    title_de: Sicherer Entwicklungszyklus
    tier: register
  - number: A.8.26
    title: Application security requirements
    title_de: Sicherheitsanforderungen an Anwendungen
    tier: register
  - number: A.8.27
    title: Secure system architecture and engineering principles
    title_de: Sichere Systemarchitektur
    tier: register
  - number: A.8.28
    title: Secure coding
    title_de: Sicheres Programmieren
    tier: register
  - number: A.8.29
    title: Security testing in development and acceptance
    title_de: Sicherheitstests in Entwicklung und Abnahme
    tier: register
  - number: A.8.30
    title: Outsourced development
    title_de: Ausgelagerte Entwicklung
    tier: register
  - number: A.8.31
    title: Separation of development, test and production environments
    title_de: Trennung von Entwicklung, Test und Betrieb
    tier: register
  - number: A.8.32
    title: Change management
    title_de: Change-Management
    tier: data
    indicator: changes_approved
    kinds: [change]
  - number: A.8.33
    title: Test information
    title_de: Testdaten
    tier: register
  - number: A.8.34
    title: Protection of information systems during audit testing
    title_de: Schutz der Systeme bei Audits
    tier: register
