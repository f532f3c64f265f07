# The numbers are those of ISACA's COBIT 2019; the words are Holdfast's own.
label: COBIT 2019
entries:
  - number: EDM01
    title: It is clear who decides on IT, and by which rules
    title_de: Es ist klar, wer nach welchen Regeln über IT entscheidet
    tier: register
    kinds: [policy]
  - number: EDM02
    title: Services are worth what they cost
    title_de: Services sind ihre Kosten wert
    tier: data
    indicator: services_valued
    kinds: [service, budget]
  - number: EDM03
    title: Leaders decide which risks are borne
    title_de: Die Leitung entscheidet, welche Risiken getragen werden
    tier: data
    indicator: risks_decided
    kinds: [risk]
  - number: EDM04
    title: People and means suffice for the aims
    title_de: Personal und Mittel reichen für die Ziele
    tier: register
    kinds: [control]
  - number: EDM05
    title: Those concerned are told and heard
    title_de: Betroffene werden informiert und gehört
    tier: data
    indicator: callers_satisfied
    kinds: [report]
  - number: APO01
    title: IT works by known roles and procedures
    title_de: Die IT arbeitet mit bekannten Rollen und Abläufen
    tier: register
    kinds: [policy]
  - number: APO02
    title: IT's plans follow those of the business
    title_de: Die Pläne der IT folgen denen des Geschäfts
    tier: register
    kinds: [policy]
  - number: APO03
    title: Systems and data fit one design
    title_de: Systeme und Daten folgen einem Bauplan
    tier: register
    kinds: [policy]
  - number: APO04
    title: New technology is watched and tried
    title_de: Neue Technik wird beobachtet und erprobt
    tier: register
    kinds: [improvement]
  - number: APO05
    title: Effort goes to the right services
    title_de: Der Aufwand gilt den richtigen Services
    tier: data
    indicator: services_owned
    kinds: [service]
  - number: APO06
    title: Costs are planned, known and shared fairly
    title_de: Kosten sind geplant, bekannt und gerecht verteilt
    tier: data
    indicator: budgets_kept
    kinds: [budget]
  - number: APO07
    title: Staff have the skills that the work needs
    title_de: Das Personal kann, was die Arbeit verlangt
    tier: register
    kinds: [control]
  - number: APO08
    title: IT and its customers talk regularly
    title_de: IT und Kunden sprechen regelmäßig
    tier: data
    indicator: reviews_held
    kinds: [customer]
  - number: APO09
    title: What is promised is written down and kept
    title_de: Zusagen sind festgehalten und werden eingehalten
    tier: data
    indicator: levels_kept
    kinds: [service_target]
  - number: APO10
    title: Suppliers deliver what was agreed
    title_de: Lieferanten liefern das Vereinbarte
    tier: data
    indicator: suppliers_reliable
    kinds: [supplier, contract]
  - number: APO11
    title: Quality is defined and checked
    title_de: Qualität ist festgelegt und wird geprüft
    tier: register
    kinds: [control]
  - number: APO12
    title: Risks are known, treated and looked at again
    title_de: Risiken sind bekannt, behandelt und werden überprüft
    tier: data
    indicator: risks_reviewed
    kinds: [risk]
  - number: APO13
    title: Security has rules that people know
    title_de: Sicherheit hat Regeln, die alle kennen
    tier: data
    indicator: policies_read
    kinds: [policy]
  - number: APO14
    title: Data is cared for from creation to deletion
    title_de: Daten werden von der Erhebung bis zur Löschung gepflegt
    tier: register
    kinds: [processing, retention_rule]
  - number: BAI01
    title: Related projects are steered together
    title_de: Zusammengehörige Projekte werden gemeinsam gesteuert
    tier: reference
  - number: BAI02
    title: Needs are settled before anything is built
    title_de: Der Bedarf ist geklärt, bevor gebaut wird
    tier: register
    kinds: [control]
  - number: BAI03
    title: Solutions are chosen and built to fit
    title_de: Lösungen werden passend gewählt und gebaut
    tier: register
    kinds: [control]
  - number: BAI04
    title: Services are up and bear their load
    title_de: Services laufen und tragen ihre Last
    tier: data
    indicator: services_available
    kinds: [outage, measurement]
  - number: BAI05
    title: People are prepared for new ways of working
    title_de: Menschen werden auf neue Arbeitsweisen vorbereitet
    tier: register
    kinds: [control]
  - number: BAI06
    title: Changes are weighed and approved beforehand
    title_de: Änderungen werden vorab bewertet und genehmigt
    tier: data
    indicator: changes_approved
    kinds: [change]
  - number: BAI07
    title: What is new is tested and goes live safely
    title_de: Neues wird getestet und geht sicher in Betrieb
    tier: data
    indicator: changes_succeed
    kinds: [release]
  - number: BAI08
    title: Knowledge is current and at hand
    title_de: Wissen ist aktuell und greifbar
    tier: data
    indicator: articles_reviewed
    kinds: [article]
  - number: BAI09
    title: Devices and licences are accounted for
    title_de: Geräte und Lizenzen sind nachgewiesen
    tier: data
    indicator: licences_covered
    kinds: [asset, licence]
  - number: BAI10
    title: It is known what runs where and needs what
    title_de: Es ist bekannt, was wo läuft und was es braucht
    tier: data
    indicator: assets_placed
    kinds: [asset]
  - number: BAI11
    title: Projects keep scope, time and cost
    title_de: Projekte halten Umfang, Zeit und Kosten
    tier: reference
  - number: DSS01
    title: Routine work is done and watched
    title_de: Der Regelbetrieb wird erledigt und überwacht
    tier: data
    indicator: backups_restored
    kinds: [check, alert]
  - number: DSS02
    title: People get help in time
    title_de: Menschen bekommen rechtzeitig Hilfe
    tier: data
    indicator: incidents_moving
    kinds: [incident, request]
  - number: DSS03
    title: Causes are found and removed
    title_de: Ursachen werden gefunden und beseitigt
    tier: data
    indicator: problems_moving
    kinds: [problem]
  - number: DSS04
    title: Work goes on after a disaster
    title_de: Nach einem Notfall geht die Arbeit weiter
    tier: data
    indicator: plans_exercised
    kinds: [plan]
  - number: DSS05
    title: Only those who should can get in
    title_de: Nur Befugte kommen hinein
    tier: data
    indicator: access_reviewed
    kinds: [access]
  - number: DSS06
    title: Business processes keep their data right
    title_de: Geschäftsprozesse halten ihre Daten richtig
    tier: register
    kinds: [control]
  - number: MEA01
    title: Performance is held against targets
    title_de: Leistung wird an Zielen gemessen
    tier: data
    indicator: targets_reached
    kinds: [service_target]
  - number: MEA02
    title: Controls are tested and work
    title_de: Kontrollen werden geprüft und wirken
    tier: data
    indicator: controls_tested
    kinds: [control]
  - number: MEA03
    title: Laws and contracts are known and met
    title_de: Gesetze und Verträge sind bekannt und erfüllt
    tier: data
    indicator: obligations_served
    kinds: [obligation]
  - number: MEA04
    title: Somebody independent checks, and is acted on
    title_de: Unabhängige prüfen, und das hat Folgen
    tier: data
    indicator: findings_closed
    kinds: [audit, finding]
