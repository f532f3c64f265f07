# The VPN fix is planned as a change, and a second change has a schedule conflict with it.
- key: change-vpn-clients
  kind: change
  ago: 1d 11:00
  by: "@mara"
  fields:
    title: {en: Install VPN client 5.2 on eleven computers, de: VPN-Client 5.2 auf elf Rechnern installieren}
    type: normal
    reason:
      en: Clients older than version 5.1 are disconnected every hour.
      de: Clients vor Version 5.1 verlieren stündlich die Verbindung.
    owner: "@jonas"
    implementer: "@mara"
    team: "@network"
    services: ["@vpn"]
    assets: ["@vpn-gateway"]
    start: 3 12:00
    end: 3 13:00
    outage: "no"
    plan:
      en: Deploy the package to the eleven computers over lunch and ask the users to restart.
      de: Paket in der Mittagspause auf die elf Rechner verteilen und die Benutzer um einen Neustart bitten.
    test_plan: {en: Verify that two service desk computers stay connected for two hours., de: "Prüfen, ob zwei Rechner des Service Desks zwei Stunden lang verbunden bleiben."}
    backout_plan: {en: Reinstall client 5.0 from the same software share., de: Client 5.0 von derselben Softwarefreigabe neu installieren.}
  links: {follows_up: ["@vpn-old-clients"]}
- key: change-switch
  kind: change
  ago: 3d 09:30
  by: "@jonas"
  fields:
    title: {en: New firmware for the core switch, de: Neue Firmware für den Core-Switch}
    type: normal
    reason: {en: The vendor has fixed a bug that causes dropped phone calls., de: "Der Hersteller hat einen Fehler behoben, der zu Gesprächsabbrüchen führt."}
    owner: "@jonas"
    implementer: "@mara"
    team: "@network"
    services: ["@site-network"]
    assets: ["@core-switch"]
    start: 3 12:30
    end: 3 13:30
    outage: "yes"
# The release that contains the VPN change. One of its mandatory tasks is still open.
- key: release-vpn
  kind: release
  ago: 1d 14:00
  by: "@jonas"
  fields:
    title: {en: Remote access 5.2, de: Fernzugriff 5.2}
    owner: "@jonas"
    team: "@network"
    services: ["@vpn"]
    changes: ["@change-vpn-clients"]
    fixes: ["@vpn-old-clients"]
    start: 3 12:00
    end: 4 17:00
    backout_plan: {en: Client 5.0 remains available on the software share for two weeks., de: Client 5.0 bleibt zwei Wochen lang auf der Softwarefreigabe verfügbar.}
  then:
    - {ago: 1d 14:10, by: "@jonas", fields: {status: build}}
    - {ago: 1d 16:40, by: "@mara", fields: {status: test}}
- key: release-vpn-tried
  kind: task
  ago: 1d 14:05
  by: "@jonas"
  fields:
    title: {en: Run a two-hour connection test on two computers, de: Zweistündigen Verbindungstest auf zwei Rechnern durchführen}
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
    title: {en: Brief the service desk on the new client, de: "Service Desk in den neuen Client einweisen"}
    task_for: "@release-vpn"
    task_part: {en: Training, de: Schulung}
    task_compulsory: "yes"
    assignee: "@tomas"
- key: board-meeting
  kind: meeting
  ago: 1d 15:00
  by: "@jonas"
  fields:
    title: {en: Weekly CAB meeting, de: Wöchentliche CAB-Sitzung}
    chair: "@jonas"
    start: 2 10:00
  links: {relates_to: ["@change-vpn-clients", "@change-switch"]}
