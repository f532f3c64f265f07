# A plan that the site's founder can exercise immediately, two BIAs with conflicting targets, and last week's outage.
- key: role-lead
  kind: plan_role
  fields: {title: {en: Emergency lead, de: Notfallleitung}, held_by: "@me", role_deputy: "@jonas"}
- key: role-network
  kind: plan_role
  fields: {title: {en: Network, de: Netzwerk}, held_by: "@mara", role_deputy: "@me", called_by: "@role-lead"}
- key: role-servers
  kind: plan_role
  fields: {title: {en: Servers, de: Server}, held_by: "@jonas", role_deputy: "@tomas", called_by: "@role-lead"}
- key: role-desk
  kind: plan_role
  fields: {title: {en: Communication, de: Kommunikation}, held_by: "@tomas", role_deputy: "@mara", called_by: "@role-lead"}
- key: role-power
  kind: plan_role
  fields: {title: {en: Power company, de: Stromversorger}, hotline: "+49 30 5550 900", called_by: "@role-network"}
- key: plan-server-room
  kind: plan
  fields:
    title: {en: Server room outage, de: Ausfall des Serverraums}
    description:
      en: Use this plan after a power cut, overheating or water damage. Do not enter the room if there is smoke or the floor is wet.
      de: Dieser Plan gilt bei Stromausfall, Überhitzung oder Wasserschaden. Betreten Sie den Raum nicht bei Rauch oder nassem Boden.
    owner: "@me"
    lead_role: "@role-lead"
    rto_minutes: 240
    restores: ["@file-storage", "@exchange"]
    status: in_force
- key: step-declare
  kind: plan_step
  fields:
    title: {en: "Alert the emergency team", de: "Notfallteam alarmieren"}
    description:
      en: Follow the call tree and ask the power company when power will be restored.
      de: Team gemäß Alarmierungskette anrufen und beim Stromversorger die Dauer des Ausfalls erfragen.
    of_plan: "@plan-server-room"
    step_minutes: 15
    step_role: "@role-lead"
    step_contacts: ["@role-power"]
- key: step-network
  kind: plan_step
  fields:
    title: {en: "Bring the network up", de: "Netzwerk hochfahren"}
    description:
      en: UPS first, then lyo-sw-01, then the internet line.
      de: Erst die USV, dann lyo-sw-01, dann die Internetleitung.
    of_plan: "@plan-server-room"
    step_minutes: 40
    step_role: "@role-network"
    step_after: ["@step-declare"]
    restores: ["@site-network"]
- key: step-hosts
  kind: plan_step
  fields:
    title: {en: "Start the servers", de: "Server starten"}
    description:
      en: Start lyo-srv-01 before lyo-srv-02. The directory service must be running before the file server starts.
      de: lyo-srv-01 vor lyo-srv-02 starten. Der Verzeichnisdienst muss laufen, bevor der Dateiserver startet.
    of_plan: "@plan-server-room"
    step_minutes: 30
    step_role: "@role-servers"
    step_after: ["@step-declare"]
- key: step-inform
  kind: plan_step
  fields:
    title: {en: "Notify staff", de: "Belegschaft informieren"}
    description:
      en: Report the outage on the status page and post a printout of the PDF on the door.
      de: Ausfall auf der Statusseite melden und das PDF an der Tür aushängen.
    of_plan: "@plan-server-room"
    step_minutes: 10
    step_role: "@role-desk"
    step_after: ["@step-declare"]
- key: step-decide
  kind: plan_step
  fields:
    title: {en: "Are the disks intact?", de: "Sind die Festplatten intakt?"}
    description:
      en: Ask for the result of the file system check.
      de: Ergebnis der Dateisystemprüfung erfragen.
    of_plan: "@plan-server-room"
    step_minutes: 10
    step_role: "@role-lead"
    step_after: ["@step-network", "@step-hosts"]
    step_answers: {en: [Intact, Damaged], de: [Intakt, Beschädigt]}
- key: step-restore
  kind: plan_step
  fields:
    title: {en: "Restore from backup", de: "Aus der Sicherung wiederherstellen"}
    description:
      en: The backups are on lyo-bak-01 in the basement.
      de: Die Sicherungen liegen auf lyo-bak-01 im Keller.
    of_plan: "@plan-server-room"
    step_minutes: 90
    step_role: "@role-servers"
    step_after: ["@step-decide"]
    if_decision: "@step-decide"
    if_answer: {en: Damaged, de: Beschädigt}
    step_runbook: runbooks/restore-file-share.md
- key: step-test
  kind: plan_step
  fields:
    title: {en: "Test email and file access", de: "E-Mail und Dateizugriff testen"}
    description:
      en: Send a test email to an external address and back, then open files saved yesterday.
      de: Test-E-Mail an eine externe Adresse und zurück senden, danach Dateien von gestern öffnen.
    of_plan: "@plan-server-room"
    step_minutes: 20
    step_role: "@role-desk"
    step_after: ["@step-restore"]
- key: bia-orders
  kind: bia
  fields:
    title: {en: Order intake, de: Auftragsannahme}
    owner: "@jonas"
    bia_needs: ["@exchange", "@file-storage"]
    rto_minutes: 240
    rpo_minutes: 60
    hourly_loss: "1800.00"
    money_serious: "240"
    money_unbearable: "4320"
    reputation_serious: "1440"
    least_service: {en: Two phones and paper order forms., de: Zwei Telefone und die Auftragsformulare auf Papier.}
- key: bia-files
  kind: bia
  fields: {title: {en: File server, de: Dateiserver}, owner: "@tomas", bia_asset: "@machine-files", rto_minutes: 480, rpo_minutes: 1440}
- key: outage-vpn
  kind: outage
  fields:
    title: {en: Remote access outage, de: Ausfall des Fernzugriffs}
    services: ["@vpn"]
    extent: down
    start: "-8 09:10"
    end: "-8 10:25"
