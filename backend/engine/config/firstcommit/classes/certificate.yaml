label: Certificate
icon: certificate
attributes:
  - key: issuer
    label: Issued by
    type: text
  - key: expires_on
    label: Expires on
    type: date
    required: true
relations: [depends_on, needed_by]
