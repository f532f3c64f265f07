# A person may do what any of their roles may do. The sync nodes enforce this, so a changed program gains nothing.
roles:
  - key: requester
    label: Requester
    description: Everybody who asks for help.
    may: [ticket.create]
  - key: technician
    label: Technician
    description: Works on tickets, at a desk or in the field. May not publish configuration.
    may: ["ticket.*", article.edit]
  - key: service-owner
    label: Service owner
    description: Answers for services, approves requests for them and keeps their articles.
    may: ["ticket.*", service.edit, "article.*"]
  - key: finance
    label: Finance
    description: Is asked as well about what costs more than a form allows.
    may: [ticket.create]
  - key: service-manager
    label: Service manager
    description: Answers for the service desk as a whole, its people, its service levels and its configuration.
    may: ["ticket.*", "service.*", "article.*", "person.*", "team.*", "site.*", config.publish, record.export]
  - key: administrator
    label: Administrator
    description: May do everything, devices and the members of the cluster included.
    may: ["*"]
