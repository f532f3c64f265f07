# The names of ITIL 4's practices. ITIL does not number them: the numbers are Holdfast's.
label: ITIL 4
entries:
  - number: ITIL01
    title: Service desk
    title_de: Service Desk
    tier: core
    indicator: callers_satisfied
    kinds: [incident, request]
  - number: ITIL02
    title: Incident management
    title_de: Störungsmanagement
    tier: core
    indicator: incidents_moving
    kinds: [incident, major_incident]
  - number: ITIL03
    title: Problem management
    title_de: Problemmanagement
    tier: core
    indicator: problems_moving
    kinds: [problem]
  - number: ITIL04
    title: Change enablement
    title_de: Change Enablement
    tier: core
    indicator: changes_approved
    kinds: [change, meeting]
  - number: ITIL05
    title: Service request management
    title_de: Anfragemanagement
    tier: core
    kinds: [request]
  - number: ITIL06
    title: Service level management
    title_de: Service-Level-Management
    tier: core
    indicator: levels_kept
    kinds: [service_target]
  - number: ITIL07
    title: Service catalogue management
    title_de: Servicekatalog-Management
    tier: core
    indicator: services_owned
    kinds: [service]
  - number: ITIL08
    title: Service configuration management
    title_de: Konfigurationsmanagement
    tier: core
    indicator: assets_placed
    kinds: [asset]
  - number: ITIL09
    title: IT asset management
    title_de: IT-Asset-Management
    tier: core
    indicator: licences_covered
    kinds: [asset, licence, stocktake]
  - number: ITIL10
    title: Service continuity management
    title_de: Notfallmanagement
    tier: core
    indicator: plans_exercised
    kinds: [bia, plan]
  - number: ITIL11
    title: Monitoring and event management
    title_de: Monitoring und Event-Management
    tier: core
    kinds: [alert, check]
  - number: ITIL12
    title: Release management
    title_de: Release-Management
    tier: core
    kinds: [release]
  - number: ITIL13
    title: Knowledge management
    title_de: Wissensmanagement
    tier: core
    indicator: articles_reviewed
    kinds: [article]
  - number: ITIL14
    title: Continual improvement
    title_de: Kontinuierliche Verbesserung
    tier: core
    kinds: [improvement]
  - number: ITIL15
    title: Measurement and reporting
    title_de: Messung und Berichtswesen
    tier: core
    indicator: targets_reached
    kinds: [report]
  - number: ITIL16
    title: Risk management
    title_de: Risikomanagement
    tier: core
    indicator: risks_reviewed
    kinds: [risk]
  - number: ITIL17
    title: Service financial management
    title_de: Service-Finanzmanagement
    tier: core
    indicator: budgets_kept
    kinds: [budget, expense]
  - number: ITIL18
    title: Supplier management
    title_de: Lieferantenmanagement
    tier: core
    indicator: suppliers_reliable
    kinds: [supplier, contract]
  - number: ITIL19
    title: Relationship management
    title_de: Kundenbeziehungen
    tier: core
    indicator: reviews_held
    kinds: [customer]
  - number: ITIL20
    title: Information security management
    title_de: Informationssicherheit
    tier: core
    indicator: access_reviewed
    kinds: [control, access, policy]
  - number: ITIL21
    title: Availability management
    title_de: Verfügbarkeit
    tier: supporting
    indicator: services_available
    kinds: [outage]
  - number: ITIL22
    title: Capacity and performance management
    title_de: Kapazität und Leistung
    tier: supporting
    kinds: [measurement, team]
  - number: ITIL23
    title: Portfolio management
    title_de: Portfoliomanagement
    tier: supporting
    indicator: services_valued
    kinds: [service]
  - number: ITIL24
    title: Deployment management
    title_de: Deployment-Management
    tier: supporting
    indicator: changes_succeed
    kinds: [release, task]
  - number: ITIL25
    title: Service validation and testing
    title_de: Abnahme und Test
    tier: supporting
    kinds: [release, evidence]
  - number: ITIL26
    title: Service design
    title_de: Service-Design
    tier: supporting
    kinds: [service]
  - number: ITIL27
    title: Organizational change management
    title_de: Organisatorischer Wandel
    tier: supporting
    kinds: [task, policy]
  - number: ITIL28
    title: Workforce and talent management
    title_de: Personal- und Talentmanagement
    tier: supporting
    kinds: [team, rota]
  - number: ITIL29
    title: Architecture management
    title_de: Architektur
    tier: supporting
    kinds: [asset, policy]
  - number: ITIL30
    title: Strategy management
    title_de: Strategie
    tier: supporting
    kinds: [service, service_target]
  - number: ITIL31
    title: Project management
    title_de: Projektmanagement
    tier: linked
    kinds: [task]
  - number: ITIL32
    title: Business analysis
    title_de: Business-Analyse
    tier: linked
    kinds: [task]
  - number: ITIL33
    title: Infrastructure and platform management
    title_de: Infrastruktur und Plattformen
    tier: linked
    kinds: [asset, task]
  - number: ITIL34
    title: Software development and management
    title_de: Softwareentwicklung
    tier: linked
    kinds: [release, task]
