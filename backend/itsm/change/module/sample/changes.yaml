# The fix for the VPN is planned as a change; another one wants the same server that night, and a third has been done.
- key: change-vpn-clients
  kind: change
  ago: 1d 11:00
  by: "@mara"
  fields:
    title: {en: Install VPN client 5.2 on eleven computers, de: VPN-Programm 5.2 auf elf Rechnern einrichten}
    type: normal
    reason:
      en: Clients before version 5.1 lose their tunnel every hour.
      de: Programme vor Version 5.1 verlieren jede Stunde den Tunnel.
    owner: "@jonas"
    implementer: "@mara"
    team: "@network"
    services: ["@vpn"]
    assets: ["@vpn-gateway"]
    start: 3 12:00
    end: 3 13:00
    outage: "no"
    plan:
      en: Send the package to the eleven computers at lunch, ask people to restart.
      de: Das Paket mittags an die elf Rechner schicken, die Leute um einen Neustart bitten.
    test_plan: {en: Two computers of the help desk keep their tunnel for two hours., de: Zwei Rechner des Service Desks halten den Tunnel zwei Stunden.}
    backout_plan: {en: Install client 5.0 again from the same place., de: Das Programm 5.0 vom selben Ort wieder einrichten.}
  links: {follows_up: ["@vpn-old-clients"]}
- key: change-switch
  kind: change
  ago: 3d 09:30
  by: "@jonas"
  fields:
    title: {en: New firmware for the core switch, de: Neue Firmware für den zentralen Switch}
    type: normal
    reason: {en: The maker mends a fault that loses telephone calls., de: Der Hersteller behebt einen Fehler durch den Telefonate abbrechen.}
    owner: "@jonas"
    implementer: "@mara"
    team: "@network"
    services: ["@site-network"]
    assets: ["@core-switch"]
    start: 3 12:30
    end: 3 13:30
    outage: "yes"
# What the new VPN client needs goes out with the change above; one of its checks is still open.
- key: release-vpn
  kind: release
  ago: 1d 14:00
  by: "@jonas"
  fields:
    title: {en: Remote access 5.2, de: Fernzugang 5.2}
    owner: "@jonas"
    team: "@network"
    services: ["@vpn"]
    changes: ["@change-vpn-clients"]
    fixes: ["@vpn-old-clients"]
    start: 3 12:00
    end: 4 17:00
    backout_plan: {en: Client 5.0 stays on the share for two weeks., de: Das Programm 5.0 bleibt zwei Wochen auf der Freigabe.}
  then:
    - {ago: 1d 14:10, by: "@jonas", fields: {status: build}}
    - {ago: 1d 16:40, by: "@mara", fields: {status: test}}
- key: release-vpn-tried
  kind: task
  ago: 1d 14:05
  by: "@jonas"
  fields:
    title: {en: Two computers keep their tunnel for two hours, de: Zwei Rechner halten ihren Tunnel zwei Stunden}
    task_for: "@release-vpn"
    task_part: Test
    task_compulsory: "yes"
    team: "@network"
  then: [{ago: 1d 16:50, by: "@mara", fields: {status: done}}]
- key: release-vpn-taught
  kind: task
  ago: 1d 14:06
  by: "@jonas"
  fields:
    title: {en: The help desk knows what will be asked, de: "Der Service Desk weiß, was gefragt wird"}
    task_for: "@release-vpn"
    task_part: {en: Training, de: Schulung}
    task_compulsory: "yes"
    assignee: "@tomas"
- key: board-meeting
  kind: meeting
  ago: 1d 15:00
  by: "@jonas"
  fields:
    title: {en: Weekly change advisory board, de: Wöchentlicher Änderungsbeirat}
    chair: "@jonas"
    start: 2 10:00
  links: {relates_to: ["@change-vpn-clients", "@change-switch"]}
