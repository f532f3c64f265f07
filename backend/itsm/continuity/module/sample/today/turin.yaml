# The running major incident, with its outage and alerts, and who is on call.
- key: turin-major
  kind: major_incident
  site: TOR
  ago: 44m
  by: jonas
  fields:
    title: {en: Turin is cut off, de: Turin ist abgeschnitten}
    of_incident: turin-line
    for_sites: [TOR]
    major_lead: jonas
    major_technical: person-8
    major_communication: me
    major_scribe: tomas
    status: active
- key: turin-outage
  kind: outage
  site: TOR
  ago: 42m
  by: tomas
  fields:
    title: {en: No network connection in Turin, de: Keine Netzverbindung in Turin}
    services: [site-network]
    for_sites: [TOR]
    extent: down
    start: -55m
    expected_back: 3h
    public_message:
      en: A fibre was cut at roadworks. The carrier is repairing it.
      de: Bei Bauarbeiten wurde eine Glasfaser durchtrennt. Der Netzbetreiber repariert sie.
- key: turin-alert
  kind: alert
  site: TOR
  ago: 55m
  fields:
    title: {en: tor-router-01 does not respond, de: tor-router-01 antwortet nicht}
    severity: critical
    service: site-network
    alert_host: tor-router-01
    start: -55m
    alert_count: 54
    of_incident: turin-line
    handling: settled
- key: disk-alert
  kind: alert
  ago: 6h
  fields:
    title: {en: The file server’s disk is 91% full, de: Die Festplatte des Dateiservers ist zu 91 % belegt}
    severity: warning
    service: file-storage
    start: -6h
    alert_count: 12
    handling: settled

- key: network-rota
  kind: rota
  fields:
    title: {en: Network on call, de: Rufbereitschaft Netzwerk}
    team: network
    members: [mara, person-6, person-7, person-8]
    first_hand_over: -38 08:00
    turn_days: 7
    zone: Europe/Paris
