label: Database
icon: database
attributes:
  - key: version
    label: Version
    type: text
relations: [runs_on, depends_on, needed_by, connected_to, backed_up_by]
