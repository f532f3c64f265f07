# The outage of last week: its alert, its incident and its review, and what is done so that it does not come back.
- key: vpn-down
  kind: incident
  ago: "-8 09:10"
  by: "@tomas"
  fields:
    title: {en: Nobody gets into the VPN, de: Niemand kommt ins VPN}
    caller: "@nadia"
    service: "@vpn"
    team: "@network"
    assignee: "@mara"
    impact: "1"
    urgency: "1"
    channel: phone
    category: network
  then:
    - ago: "-8 10:25"
      by: "@mara"
      fields: {status: resolved, resolution_code: solved, resolution_text: {en: Renewed the certificate., de: Das Zertifikat erneuert.}}
- key: vpn-review
  kind: major_incident
  ago: "-8 09:20"
  by: "@jonas"
  fields:
    title: {en: No work from home, de: Keine Arbeit von zu Hause}
    of_incident: "@vpn-down"
    major_lead: "@jonas"
    major_technical: "@mara"
    major_communication: "@tomas"
    major_scribe: "@me"
    status: active
  then:
    - {ago: "-8 10:25", by: "@jonas", fields: {status: resolved}}
    - ago: 2d 14:00
      by: "@jonas"
      fields:
        status: reviewed
        result:
          en: The gateway's certificate had expired. The reminder went to somebody who has left. From now on a check watches it.
          de: Das Zertifikat des Gateways war abgelaufen. Die Erinnerung ging an jemanden, der nicht mehr hier ist. Künftig wacht eine Prüfung darüber.
    - {ago: 1d 09:00, by: "@jonas", fields: {status: closed}}
- key: vpn-alert
  kind: alert
  ago: "-8 09:07"
  fields:
    title: {en: The VPN gateway refuses connections, de: Das VPN-Gateway lehnt Verbindungen ab}
    severity: critical
    service: "@vpn"
    alert_host: lyo-vpn-01
    start: -8 09:07
    alert_count: 16
    of_incident: "@vpn-down"
    handling: settled
  then: [{ago: "-8 10:24", by: "@me", fields: {end: -8 10:24, status: cleared}}]
- key: vpn-alerts
  kind: alert_rule
  fields: {title: {en: Gateways belong to the VPN, de: Gateways gehören zum VPN}, rule_when: ["host=*-vpn-*"], service: "@vpn", team: "@network"}
- key: vpn-visit
  kind: visit
  ago: "-8 09:30"
  by: "@mara"
  fields:
    title: {en: At the gateway, de: Am Gateway}
    visit_for: "@vpn-down"
    technician: "@mara"
    set_off_at: -8 09:30
    arrived_at: -8 09:50
    left_at: -8 10:30
    work_done: {en: Installed the new certificate at the console., de: Das neue Zertifikat an der Konsole eingespielt.}
- key: watch-certificates
  kind: improvement
  ago: 2d 14:30
  by: "@jonas"
  fields:
    title: {en: Watch all certificates, de: Alle Zertifikate überwachen}
    owner: "@mara"
    figure: availability
    service: "@vpn"
    target: "99.9 %"
    review_on: 60
    status: under_way
- key: billing-review
  kind: service_review
  fields: {title: {en: The quarter with Billing, de: Das Quartal mit der Abrechnung}, owner: "@jonas", customer: "@billing", review_on: 14}
- key: toner
  kind: expense
  fields: {title: {en: Toner for the year, de: Toner für das Jahr}, service: "@printing", amount: "380.00", paid_on: -150}
