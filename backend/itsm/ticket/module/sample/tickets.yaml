# The service desk's tickets of the last few days.
- key: mailbox
  kind: incident
  ago: 16d 09:05
  by: "@tomas"
  fields:
    title: {en: Shared mailbox sales@ cannot be opened, de: Gemeinsames Postfach vertrieb@ lässt sich nicht öffnen}
    description: {en: Four people are affected. Outlook reports that the server is not responding., de: "Vier Personen sind betroffen. Outlook meldet, dass der Server nicht antwortet."}
    caller: "@sofia"
    service: "@exchange"
    team: "@workplace"
    assignee: "@tomas"
    impact: "2"
    urgency: "2"
    channel: email
    category: mail
  then:
    - {ago: 16d 09:20, by: "@tomas", fields: {status: in_progress}}
    - ago: 16d 10:45
      by: "@tomas"
      fields:
        status: resolved
        resolution_code: solved
        resolution_text: {en: The mailbox had reached its size limit. Archived the emails from two years ago., de: Das Postfach war voll. E-Mails von vor zwei Jahren archiviert.}
    - {ago: 5d 09:00, by: "@tomas", fields: {status: closed}}
- key: vpn-nadia
  kind: incident
  ago: 3d 09:12
  by: "@tomas"
  fields:
    title: {en: VPN drops every hour, de: VPN bricht jede Stunde ab}
    description:
      en: |
        Since yesterday, the tunnel drops after about 60 minutes. Reconnecting works immediately.

        Client 5.0, gateway 10.4.0.17.
      de: |
        Seit gestern bricht der Tunnel nach etwa 60 Minuten ab. Neu verbinden funktioniert sofort.

        Client 5.0, Gateway 10.4.0.17.
    caller: "@nadia"
    service: "@vpn"
    team: "@network"
    assignee: "@mara"
    impact: "3"
    urgency: "2"
    channel: phone
    category: network
    tags: [vpn]
  links: {caused_by: ["@vpn-old-clients"]}
  then:
    - {ago: 3d 09:40, by: "@mara", fields: {status: in_progress}}
    - ago: 1d 16:40
      by: "@mara"
      fields: {status: on_hold, hold_reason: {en: Waiting for client 5.2, de: Warten auf Client 5.2}}
      replies:
        en: We have found the cause. Until the new client is installed on your computer, please choose “Reset connection” before long calls.
        de: Wir haben die Ursache gefunden. Bis der neue Client auf Ihrem Rechner installiert ist, wählen Sie bitte vor längeren Gesprächen „Verbindung zurücksetzen“.
- key: vpn-emil
  kind: incident
  ago: 2d 11:35
  by: "@tomas"
  fields:
    title: {en: Connection from home drops during month-end closing, de: Verbindung im Homeoffice bricht beim Monatsabschluss ab}
    description:
      en: The accounting software freezes when the VPN disconnects, and I lose half an hour of entries. It happened twice today, each time after an hour.
      de: Die Buchhaltungssoftware hängt, sobald das VPN abbricht, und die Buchungen der letzten halben Stunde gehen verloren. Das ist heute zweimal passiert, jeweils nach einer Stunde.
    caller: "@emil"
    service: "@vpn"
    team: "@network"
    assignee: "@mara"
    impact: "3"
    urgency: "1"
    channel: phone
    category: network
    tags: [vpn]
  links: {caused_by: ["@vpn-old-clients"]}
  then:
    - {ago: 2d 11:50, by: "@mara", fields: {status: in_progress}}
    - ago: 1d 17:05
      by: "@mara"
      fields:
        status: resolved
        resolution_code: solved
        resolution_text: {en: Installed client 5.2. The tunnel has been stable for three hours., de: Client 5.2 installiert. Der Tunnel ist seit drei Stunden stabil.}
- key: wireless
  kind: incident
  ago: 2d 13:20
  by: "@tomas"
  fields:
    title: {en: No wireless network in meeting room 3, de: Kein WLAN im Besprechungsraum 3}
    description: {en: The access point shows a red light. MAC 00:1B:44:11:3A:B7., de: "Am Access Point leuchtet ein rotes Licht. MAC 00:1B:44:11:3A:B7."}
    caller: "@sofia"
    service: "@site-network"
    team: "@network"
    assignee: "@jonas"
    impact: "2"
    urgency: "2"
    channel: phone
    category: network
  then:
    - {ago: 2d 13:45, by: "@jonas", fields: {status: in_progress}}
    - ago: 2d 15:10
      by: "@jonas"
      fields:
        status: resolved
        resolution_code: solved
        resolution_text: {en: Replaced a faulty cable to the access point., de: Defektes Kabel zum Access Point ausgetauscht.}
- key: vpn-sofia
  kind: incident
  ago: 50m
  by: "@tomas"
  fields:
    title: {en: VPN disconnected in the middle of a customer call, de: VPN bricht mitten im Kundengespräch ab}
    description:
      en: The call over the VPN dropped after an hour. I have another call with the same customer this afternoon.
      de: Das Gespräch über das VPN ist nach einer Stunde abgebrochen. Heute Nachmittag habe ich den nächsten Termin mit demselben Kunden.
    caller: "@sofia"
    service: "@vpn"
    team: "@network"
    impact: "3"
    urgency: "2"
    channel: phone
    category: network
    tags: [vpn]
  links: {caused_by: ["@vpn-old-clients"]}
- key: printer
  kind: incident
  ago: 25m
  by: "@tomas"
  fields:
    title: {en: Printer on the second floor prints blank pages, de: Drucker im zweiten Stock druckt leere Seiten}
    description: {en: Serial SN-9931-X. Toner was changed yesterday., de: "Seriennummer SN-9931-X. Gestern wurde der Toner gewechselt."}
    caller: "@nadia"
    team: "@workplace"
    assignee: "@me"
    impact: "3"
    urgency: "3"
    channel: walk_in
    category: hardware
    tags: {en: [printer], de: [Drucker]}
  then: [{ago: 24m, by: "@tomas", fields: {status: assigned}}]
  links: {explained_in: ["@printer-blank-pages"]}
- key: finance-folder
  kind: request
  ago: 1d 10:30
  by: "@emil"
  fields:
    title: {en: Access to the finance folder, de: Zugriff auf den Ordner der Buchhaltung}
    description: {en: Read access until the end of the quarter for the audit. Only the folder with the invoices., de: Lesezugriff bis zum Ende des Quartals für die Prüfung. Nur der Ordner mit den Rechnungen.}
    caller: "@emil"
    service: "@file-storage"
    team: "@platform"
    impact: "3"
    urgency: "2"
    channel: self_service
    category: access
  then: [{ago: 1d 11:00, by: "@tomas", fields: {status: in_fulfilment}}]
- key: new-laptop
  kind: request
  ago: 2h
  by: "@tomas"
  fields:
    title: {en: "Laptop for a new colleague starting on the first of next month", de: "Laptop für eine neue Kollegin zum nächsten Monatsersten"}
    description: {en: "Standard model, German keyboard, two screens. Please install VPN client 5.2.", de: "Standardmodell, deutsche Tastatur, zwei Bildschirme. Bitte VPN-Client 5.2 installieren."}
    caller: "@sofia"
    team: "@service-desk"
    impact: "3"
    urgency: "3"
    channel: email
    category: hardware
