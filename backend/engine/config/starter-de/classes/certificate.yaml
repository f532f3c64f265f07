label: Zertifikat
icon: certificate
attributes:
  - key: issuer
    label: Ausgestellt von
    type: text
  - key: expires_on
    label: Läuft ab am
    type: date
    required: true
relations: [depends_on, needed_by]
