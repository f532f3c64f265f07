label: Cluster
icon: cluster
attributes:
  - key: version
    label: Version
    type: text
relations: [runs_on, hosts, depends_on, needed_by, backed_up_by]
