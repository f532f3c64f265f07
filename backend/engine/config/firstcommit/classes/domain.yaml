label: Domain
icon: domain
attributes:
  - key: registrar
    label: Registrar
    type: text
  - key: expires_on
    label: Expires on
    type: date
    required: true
relations: [depends_on, needed_by]
