label: Application
icon: application
attributes:
  - key: version
    label: Version
    type: text
  - key: address
    label: Web address
    type: text
relations: [runs_on, depends_on, needed_by, connected_to, backed_up_by]
