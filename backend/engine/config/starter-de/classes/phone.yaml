label: Telefon
icon: phone
attributes:
  - key: phone_number
    label: Rufnummer
    type: text
relations: [connected_to, depends_on, needed_by]
