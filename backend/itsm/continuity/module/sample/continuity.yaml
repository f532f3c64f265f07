# A plan that whoever begins the site can exercise at once, two analyses that contradict each other, and an outage of last week.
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
    title: {en: The server room is down, de: Der Serverraum ist ausgefallen}
    description:
      en: After a power cut, heat or water. Nobody goes in while there is smoke or the floor is wet.
      de: Nach Stromausfall, Hitze oder Wasser. Niemand geht hinein, solange es raucht oder der Boden nass ist.
    owner: "@me"
    lead_role: "@role-lead"
    rto_minutes: 240
    restores: ["@file-storage", "@exchange"]
    status: in_force
- key: step-declare
  kind: plan_step
  fields:
    title: {en: "Call everybody in", de: "Alle zusammenrufen"}
    description:
      en: Call by the call tree, and ask when power is back.
      de: Nach der Telefonkette anrufen und fragen, wann der Strom wiederkommt.
    of_plan: "@plan-server-room"
    step_minutes: 15
    step_role: "@role-lead"
    step_contacts: ["@role-power"]
- key: step-network
  kind: plan_step
  fields:
    title: {en: "Bring the network up", de: "Das Netzwerk hochfahren"}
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
    title: {en: "Start the servers", de: "Die Server starten"}
    description:
      en: lyo-srv-01 before lyo-srv-02. The directory has to run before the files.
      de: lyo-srv-01 vor lyo-srv-02. Das Verzeichnis muss vor den Dateien laufen.
    of_plan: "@plan-server-room"
    step_minutes: 30
    step_role: "@role-servers"
    step_after: ["@step-declare"]
- key: step-inform
  kind: plan_step
  fields:
    title: {en: "Tell the staff", de: "Die Belegschaft informieren"}
    description:
      en: Report the outage under Status, and hang its PDF on the door.
      de: Den Ausfall unter Status melden und das PDF an die Tür hängen.
    of_plan: "@plan-server-room"
    step_minutes: 10
    step_role: "@role-desk"
    step_after: ["@step-declare"]
- key: step-decide
  kind: plan_step
  fields:
    title: {en: "Are the disks whole?", de: "Sind die Platten heil?"}
    description:
      en: Ask what the check of the file systems said.
      de: Nachfragen, was die Prüfung der Dateisysteme ergab.
    of_plan: "@plan-server-room"
    step_minutes: 10
    step_role: "@role-lead"
    step_after: ["@step-network", "@step-hosts"]
    step_answers: {en: [Whole, Damaged], de: [Heil, Beschädigt]}
- key: step-restore
  kind: plan_step
  fields:
    title: {en: "Restore from the backup", de: "Aus der Sicherung zurückholen"}
    description:
      en: The copies are on lyo-bak-01 in the basement.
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
    title: {en: "Try mail and files", de: "Mail und Dateien ausprobieren"}
    description:
      en: Send a mail to the outside and back, and open yesterday's files.
      de: Eine Mail nach draußen und zurück schicken, Dateien von gestern öffnen.
    of_plan: "@plan-server-room"
    step_minutes: 20
    step_role: "@role-desk"
    step_after: ["@step-restore"]
- key: bia-orders
  kind: bia
  fields:
    title: {en: Taking orders, de: Auftragsannahme}
    owner: "@jonas"
    bia_needs: ["@exchange", "@file-storage"]
    rto_minutes: 240
    rpo_minutes: 60
    hourly_loss: "1800.00"
    money_serious: "240"
    money_unbearable: "4320"
    reputation_serious: "1440"
    least_service: {en: Two phones and the order forms on paper., de: Zwei Telefone und die Auftragsformulare auf Papier.}
- key: bia-files
  kind: bia
  fields: {title: {en: File server, de: Dateiserver}, owner: "@tomas", bia_asset: "@machine-files", rto_minutes: 480, rpo_minutes: 1440}
- key: outage-vpn
  kind: outage
  fields:
    title: {en: No work from home, de: Keine Arbeit von zu Hause}
    services: ["@vpn"]
    extent: down
    start: "-8 09:10"
    end: "-8 10:25"
