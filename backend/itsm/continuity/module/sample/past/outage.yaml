# Last week's outage, with its alert, incident, review and follow-up improvement.
- key: vpn-down
  kind: incident
  ago: "-8 09:10"
  by: "@tomas"
  fields:
    title: {en: VPN unavailable for all users, de: VPN für alle Benutzer nicht erreichbar}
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
      fields: {status: resolved, resolution_code: solved, resolution_text: {en: Renewed the certificate., de: Zertifikat erneuert.}}
- key: vpn-review
  kind: major_incident
  ago: "-8 09:20"
  by: "@jonas"
  fields:
    title: {en: Remote access outage, de: Ausfall des Fernzugriffs}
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
          en: The gateway certificate had expired. The renewal reminder was sent to a former employee. A monitoring check now tracks the expiry date.
          de: Das Zertifikat des Gateways war abgelaufen. Die Erinnerung ging an einen ehemaligen Mitarbeiter. Das Ablaufdatum wird jetzt im Monitoring überwacht.
    - {ago: 1d 09:00, by: "@jonas", fields: {status: closed}}
- key: vpn-alert
  kind: alert
  ago: "-8 09:07"
  fields:
    title: {en: VPN gateway is refusing connections, de: VPN-Gateway lehnt Verbindungen ab}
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
  fields: {title: {en: Assign gateway alerts to the VPN service, de: Gateway-Alarme dem VPN-Service zuordnen}, rule_when: ["host=*-vpn-*"], service: "@vpn", team: "@network"}
- key: vpn-visit
  kind: visit
  ago: "-8 09:30"
  by: "@mara"
  fields:
    title: {en: Replace the VPN gateway certificate, de: Zertifikat am VPN-Gateway austauschen}
    visit_for: "@vpn-down"
    technician: "@mara"
    set_off_at: -8 09:30
    arrived_at: -8 09:50
    left_at: -8 10:30
    work_done: {en: Installed the new certificate from the console., de: Neues Zertifikat über die Konsole eingespielt.}
- key: watch-certificates
  kind: improvement
  ago: 2d 14:30
  by: "@jonas"
  fields:
    title: {en: Monitor certificate expiry dates, de: Ablaufdaten der Zertifikate überwachen}
    owner: "@mara"
    figure: availability
    service: "@vpn"
    target: "99.9 %"
    review_on: 60
    status: under_way
- key: billing-review
  kind: service_review
  fields: {title: {en: Quarterly service review with Billing, de: Quartalsreview mit der Buchhaltung}, owner: "@jonas", customer: "@billing", review_on: 14}
- key: toner
  kind: expense
  fields: {title: {en: Annual toner order, de: Jahresbestellung Toner}, service: "@printing", amount: "380.00", paid_on: -150}
