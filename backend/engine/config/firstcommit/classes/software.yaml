label: Software
icon: software
attributes:
  - key: version
    label: Version
    type: text
  - key: licence_key
    label: Licence key
    type: text
relations: [runs_on, depends_on, needed_by]
