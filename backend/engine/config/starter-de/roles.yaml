# Wer mehrere Rollen hat, darf alles, was eine von ihnen erlaubt. Die Knoten setzen das durch; ein verändertes Programm gewinnt nichts.
roles:
  - key: requester
    label: Anfragende
    description: Alle, die um Hilfe bitten.
    may: [ticket.create]
  - key: technician
    label: Technik
    description: Bearbeitet Tickets, am Platz oder unterwegs. Darf keine Konfiguration veröffentlichen.
    may: ["ticket.*", article.edit]
  - key: service-owner
    label: Serviceverantwortung
    description: Verantwortet Services, genehmigt Anfragen dazu und pflegt ihre Artikel.
    may: ["ticket.*", service.edit, "article.*"]
  - key: finance
    label: Buchhaltung
    description: Wird auch gefragt, wenn etwas mehr kostet, als das Formular erlaubt.
    may: [ticket.create]
  - key: service-manager
    label: Leitung des Service Desks
    description: Verantwortet den Service Desk als Ganzes, seine Personen, seine Zusagen und seine Konfiguration.
    may: ["ticket.*", "service.*", "article.*", "person.*", "team.*", "site.*", config.publish, record.export]
  - key: administrator
    label: Administration
    description: Darf alles, auch Geräte und Knoten verwalten.
    may: ["*"]
