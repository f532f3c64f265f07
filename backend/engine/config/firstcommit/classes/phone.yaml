label: Phone
icon: phone
attributes:
  - key: phone_number
    label: Phone number
    type: text
relations: [connected_to, depends_on, needed_by]
