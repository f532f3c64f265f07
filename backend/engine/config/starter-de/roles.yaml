# Eine Person hat die Berechtigungen aller ihrer Rollen. Die Synchronisationsknoten setzen sie durch, auch gegenüber einem veränderten Client.
roles:
  - key: requester
    label: Anfragende Person
    description: Alle, die Störungen melden oder Anfragen stellen.
    may: [ticket.create]
  - key: technician
    label: Techniker
    description: Bearbeitet Tickets im Service Desk oder vor Ort. Darf keine Konfiguration veröffentlichen.
    may: ["ticket.*", article.edit]
  - key: service-owner
    label: Serviceverantwortliche Person
    description: Verantwortet Services, genehmigt Anfragen dazu und pflegt die zugehörigen Artikel.
    may: ["ticket.*", service.edit, "article.*"]
  - key: finance
    label: Finanzen
    description: Verwaltet Budgets und Ausgaben, schließt Monate ab und genehmigt Anfragen, die die Kostengrenze eines Formulars überschreiten.
    may: [ticket.create]
  - key: change-manager
    label: Change-Manager
    description: Plant und genehmigt Changes und Releases und leitet CAB-Sitzungen.
    may: [ticket.create, ticket.edit]
  - key: auditor
    label: Auditor
    description: Führt Audits durch, erfasst Feststellungen und exportiert Auditpakete.
    may: [ticket.create]
  - key: privacy-officer
    label: Datenschutzbeauftragte Person
    description: Sucht und löscht personenbezogene Daten und verwaltet Verarbeitungstätigkeiten, Datenschutzverletzungen und Aufbewahrung.
    may: [ticket.create, record.redact]
  - key: service-manager
    label: Service-Manager
    description: Verantwortet den Service Desk einschließlich Personal, SLAs und Konfiguration.
    may: ["ticket.*", "service.*", "article.*", "person.*", "team.*", "site.*", config.publish, record.export]
  - key: administrator
    label: Administrator
    description: Hat alle Berechtigungen, auch zur Verwaltung von Geräten und Cluster-Mitgliedern.
    may: ["*"]
