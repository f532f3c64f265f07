# A person has the permissions of all their roles. The sync nodes enforce them, so a modified client cannot bypass them.
roles:
  - key: requester
    label: Requester
    description: Anyone who reports incidents or submits requests.
    may: [ticket.create]
  - key: technician
    label: Technician
    description: Works on tickets at the service desk or in the field. Cannot publish configuration.
    may: ["ticket.*", article.edit]
  - key: service-owner
    label: Service owner
    description: Is accountable for services, approves requests for them and maintains their articles.
    may: ["ticket.*", service.edit, "article.*"]
  - key: finance
    label: Finance
    description: Manages budgets and expenses, closes months and approves requests that exceed the cost limit of a form.
    may: [ticket.create]
  - key: change-manager
    label: Change manager
    description: Plans and approves changes and releases, and runs CAB meetings.
    may: [ticket.create, ticket.edit]
  - key: auditor
    label: Auditor
    description: Conducts audits, records findings and exports audit packs.
    may: [ticket.create]
  - key: privacy-officer
    label: Privacy officer
    description: Finds and erases personal data, and manages processing activities, data breaches and retention.
    may: [ticket.create, record.redact]
  - key: service-manager
    label: Service manager
    description: Is accountable for the service desk, including its staff, SLAs and configuration.
    may: ["ticket.*", "service.*", "article.*", "person.*", "team.*", "site.*", config.publish, record.export]
  - key: administrator
    label: Administrator
    description: Has all permissions, including managing devices and cluster members.
    may: ["*"]
