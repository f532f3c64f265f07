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
    description: Also approves requests that exceed the cost limit of a form.
    may: [ticket.create]
  - key: service-manager
    label: Service manager
    description: Is accountable for the service desk, including its staff, SLAs and configuration.
    may: ["ticket.*", "service.*", "article.*", "person.*", "team.*", "site.*", config.publish, record.export]
  - key: administrator
    label: Administrator
    description: Has all permissions, including managing devices and cluster members.
    may: ["*"]
