label: Domain
icon: domain
attributes:
  - key: registrar
    label: Registrar
    type: text
  - key: expires_on
    label: Läuft ab am
    type: date
    required: true
relations: [depends_on, needed_by]
