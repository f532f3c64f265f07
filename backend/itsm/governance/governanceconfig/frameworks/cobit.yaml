# The numbers are those of ISACA's COBIT 2019; the words are Holdfast's own.
label: COBIT 2019
entries:
  - number: EDM01
    title: IT decision-making authority and rules
    title_de: Entscheidungsbefugnisse und Regeln der IT
    tier: register
    kinds: [policy]
  - number: EDM02
    title: Value for money of services
    title_de: Wirtschaftlichkeit der Services
    tier: data
    indicator: services_valued
    kinds: [service, budget]
  - number: EDM03
    title: Risk acceptance by management
    title_de: Risikoakzeptanz durch die Leitung
    tier: data
    indicator: risks_decided
    kinds: [risk]
  - number: EDM04
    title: Adequate staffing and resources
    title_de: Ausreichende Personal- und Sachmittel
    tier: register
    kinds: [control]
  - number: EDM05
    title: Stakeholder communication and feedback
    title_de: Information und Feedback der Stakeholder
    tier: data
    indicator: callers_satisfied
    kinds: [report]
  - number: APO01
    title: Defined IT roles and procedures
    title_de: Definierte Rollen und Abläufe in der IT
    tier: register
    kinds: [policy]
  - number: APO02
    title: Alignment of IT with business goals
    title_de: Ausrichtung der IT an den Geschäftszielen
    tier: register
    kinds: [policy]
  - number: APO03
    title: Consistent system and data architecture
    title_de: Einheitliche System- und Datenarchitektur
    tier: register
    kinds: [policy]
  - number: APO04
    title: Evaluation of new technology
    title_de: Bewertung neuer Technologien
    tier: register
    kinds: [improvement]
  - number: APO05
    title: Prioritisation of service investments
    title_de: Priorisierung der Investitionen in Services
    tier: data
    indicator: services_owned
    kinds: [service]
  - number: APO06
    title: Budgeting, cost tracking and allocation
    title_de: Budgetplanung, Kostenkontrolle und Verrechnung
    tier: data
    indicator: budgets_kept
    kinds: [budget]
  - number: APO07
    title: Staff skills and training
    title_de: Qualifikation und Schulung des Personals
    tier: register
    kinds: [control]
  - number: APO08
    title: Regular service reviews with customers
    title_de: Regelmäßige Service-Reviews mit Kunden
    tier: data
    indicator: reviews_held
    kinds: [customer]
  - number: APO09
    title: SLA definition and compliance
    title_de: Vereinbarung und Einhaltung von SLAs
    tier: data
    indicator: levels_kept
    kinds: [service_target]
  - number: APO10
    title: Supplier performance
    title_de: Leistung der Lieferanten
    tier: data
    indicator: suppliers_reliable
    kinds: [supplier, contract]
  - number: APO11
    title: Quality standards and checks
    title_de: Qualitätsstandards und Qualitätsprüfung
    tier: register
    kinds: [control]
  - number: APO12
    title: Risk assessment, treatment and review
    title_de: Bewertung, Behandlung und Überprüfung von Risiken
    tier: data
    indicator: risks_reviewed
    kinds: [risk]
  - number: APO13
    title: Security policies and awareness
    title_de: Sicherheitsrichtlinien und Sensibilisierung
    tier: data
    indicator: policies_read
    kinds: [policy]
  - number: APO14
    title: Data handling from collection to deletion
    title_de: Umgang mit Daten von der Erhebung bis zur Löschung
    tier: register
    kinds: [processing, retention_rule]
  - number: BAI01
    title: Coordination of related projects
    title_de: Koordination zusammengehöriger Projekte
    tier: reference
  - number: BAI02
    title: Requirements analysis before development
    title_de: Anforderungsanalyse vor der Umsetzung
    tier: register
    kinds: [control]
  - number: BAI03
    title: Selection and development of solutions
    title_de: Auswahl und Entwicklung von Lösungen
    tier: register
    kinds: [control]
  - number: BAI04
    title: Service uptime and capacity planning
    title_de: Serviceverfügbarkeit und Kapazitätsplanung
    tier: data
    indicator: services_available
    kinds: [outage, measurement]
  - number: BAI05
    title: Preparing staff for new ways of working
    title_de: Vorbereitung des Personals auf neue Arbeitsweisen
    tier: register
    kinds: [control]
  - number: BAI06
    title: Change assessment and approval
    title_de: Bewertung und Genehmigung von Changes
    tier: data
    indicator: changes_approved
    kinds: [change]
  - number: BAI07
    title: Release testing and go-live
    title_de: Test und Inbetriebnahme von Releases
    tier: data
    indicator: changes_succeed
    kinds: [release]
  - number: BAI08
    title: Up-to-date, accessible knowledge base
    title_de: Aktuelle und zugängliche Wissensdatenbank
    tier: data
    indicator: articles_reviewed
    kinds: [article]
  - number: BAI09
    title: Hardware and licence inventory
    title_de: Hardware- und Lizenzinventar
    tier: data
    indicator: licences_covered
    kinds: [asset, licence]
  - number: BAI10
    title: Configuration items and their dependencies
    title_de: Configuration Items und ihre Abhängigkeiten
    tier: data
    indicator: assets_placed
    kinds: [asset]
  - number: BAI11
    title: Control of project scope, schedule and cost
    title_de: Steuerung von Projektumfang, Terminen und Kosten
    tier: reference
  - number: DSS01
    title: Routine operations and monitoring
    title_de: Regelbetrieb und Monitoring
    tier: data
    indicator: backups_restored
    kinds: [check, alert]
  - number: DSS02
    title: Timely handling of incidents and requests
    title_de: Fristgerechte Bearbeitung von Störungen und Anfragen
    tier: data
    indicator: incidents_moving
    kinds: [incident, request]
  - number: DSS03
    title: Root cause analysis and elimination
    title_de: Ursachenanalyse und Ursachenbeseitigung
    tier: data
    indicator: problems_moving
    kinds: [problem]
  - number: DSS04
    title: Business continuity and disaster recovery
    title_de: Notfallvorsorge und Wiederanlauf
    tier: data
    indicator: plans_exercised
    kinds: [plan]
  - number: DSS05
    title: Protection against unauthorised access
    title_de: Schutz vor unbefugtem Zugriff
    tier: data
    indicator: access_reviewed
    kinds: [access]
  - number: DSS06
    title: Data integrity in business processes
    title_de: Datenintegrität in Geschäftsprozessen
    tier: register
    kinds: [control]
  - number: MEA01
    title: Performance measurement against targets
    title_de: Leistungsmessung anhand von Zielwerten
    tier: data
    indicator: targets_reached
    kinds: [service_target]
  - number: MEA02
    title: Testing of control effectiveness
    title_de: Wirksamkeitsprüfung der Kontrollen
    tier: data
    indicator: controls_tested
    kinds: [control]
  - number: MEA03
    title: Legal and contractual compliance
    title_de: Einhaltung gesetzlicher und vertraglicher Pflichten
    tier: data
    indicator: obligations_served
    kinds: [obligation]
  - number: MEA04
    title: Independent audits and follow-up of findings
    title_de: Unabhängige Audits und Nachverfolgung der Feststellungen
    tier: data
    indicator: findings_closed
    kinds: [audit, finding]
