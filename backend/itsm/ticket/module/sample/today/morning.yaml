# A busy morning at LYO, BER and TOR. person-N works at the site with the index N modulo 3, and the first twelve are agents.
- key: turin-line
  kind: incident
  site: TOR
  ago: 52m
  by: person-14
  fields:
    title: {en: "Turin has no connection to the other sites", de: "Turin hat keine Verbindung zu den anderen Standorten"}
    description:
      en: "Nobody here reaches the file server or the ERP system. The loading bay is working on paper."
      de: "Niemand erreicht den Dateiserver oder das ERP-System. Die Verladung arbeitet auf Papier."
    caller: person-14
    service: site-network
    team: network
    category: network
    impact: "1"
    urgency: "1"
    channel: phone
  then:
    - ago: 47m
      by: person-8
      fields: {assignee: person-8, status: in_progress}
      replies:
        en: "We are working on it, and have called the carrier."
        de: "Wir arbeiten daran und haben den Netzbetreiber verständigt."
    - ago: 20m
      by: person-8
      notes:
        en: "The carrier confirms a cut fibre at the roadworks. A splicing team is on its way."
        de: "Der Netzbetreiber bestätigt eine an der Baustelle durchtrennte Glasfaser. Ein Spleißtrupp ist unterwegs."
- key: turin-phones
  kind: incident
  site: TOR
  ago: 38m
  by: person-17
  fields:
    title: {en: "Desk phones show “No service”", de: "Tischtelefone zeigen „Kein Dienst“"}
    description:
      en: "All phones in Sales stopped at about the same time."
      de: "Alle Telefone im Vertrieb sind etwa gleichzeitig ausgefallen."
    caller: person-17
    service: phones
    team: network
    category: network
    impact: "2"
    urgency: "2"
    channel: phone
- key: label-printer
  kind: incident
  site: BER
  ago: 3h
  by: person-13
  fields:
    title: {en: "Label printer in Dispatch prints blank labels", de: "Etikettendrucker im Versand druckt leere Etiketten"}
    description:
      en: "Forty parcels have to leave with the next collection."
      de: "Vierzig Pakete müssen mit der nächsten Abholung hinaus."
    caller: person-13
    visit_start: 15m
    visit_end: 1h
    service: printing
    team: workplace
    category: hardware
    impact: "2"
    urgency: "1"
    channel: phone
  then:
    - ago: 170m
      by: person-4
      fields: {assignee: person-4, status: in_progress}
      replies:
        en: "I will bring a new print head."
        de: "Ich bringe einen neuen Druckkopf mit."
- key: board-room
  kind: incident
  site: LYO
  ago: 95m
  by: sofia
  fields:
    title: {en: "No picture on the boardroom screen", de: "Kein Bild auf dem Bildschirm im Sitzungssaal"}
    description:
      en: "The customer presentation starts in three hours. We tried two laptops and both cables."
      de: "Die Kundenpräsentation beginnt in drei Stunden. Wir haben zwei Laptops und beide Kabel probiert."
    caller: sofia
    visit_start: 30m
    visit_end: 90m
    service: computers
    team: workplace
    category: hardware
    impact: "2"
    urgency: "1"
    channel: phone
  then:
    - ago: 80m
      by: tomas
      fields: {assignee: me, status: in_progress}
      notes:
        en: "Ada, you are in the building. The spare adapter is in the cabinet."
        de: "Ada, du bist im Haus. Der Ersatzadapter liegt im Schrank."
    - ago: 25m
      by: sofia
      replies:
        en: "The room is free now, if you want to come up."
        de: "Der Raum ist jetzt frei, falls Sie hochkommen möchten."
  unread:
    - by: tomas
      note:
        en: Sofia has called again about the boardroom. Can you go up now?
        de: Sofia hat wegen des Sitzungssaals noch einmal angerufen. Kannst du jetzt hochgehen?
- key: payroll-locked
  kind: incident
  site: LYO
  ago: 2h
  by: emil
  fields:
    title: {en: "Locked out of the payroll system", de: "Kein Zugang mehr zur Lohnabrechnung"}
    description:
      en: "It says that my account is disabled. The payroll run is due today."
      de: "Mein Konto sei deaktiviert. Der Lohnlauf ist heute fällig."
    caller: emil
    service: accounts
    team: service-desk
    category: access
    impact: "2"
    urgency: "2"
    channel: email
  then:
    - ago: 100m
      by: tomas
      fields: {assignee: me, status: in_progress}
    - ago: 12m
      by: emil
      replies:
        en: "I tried again and get the same message."
        de: "Ich habe es noch einmal versucht und erhalte dieselbe Meldung."
  unread:
    - by: mara
      note:
        en: HR disabled the wrong account this morning. It only needs enabling.
        de: Die Personalabteilung hat heute früh das falsche Konto deaktiviert. Es muss nur aktiviert werden.
- key: battery
  kind: incident
  site: BER
  ago: 2d 10:15
  by: person-16
  fields:
    title: {en: "Laptop battery is swollen", de: "Laptop-Akku ist aufgebläht"}
    description:
      en: "The touchpad is lifting out of the case. I have switched the laptop off."
      de: "Das Touchpad hebt sich aus dem Gehäuse. Ich habe den Laptop ausgeschaltet."
    caller: person-16
    service: computers
    team: workplace
    category: hardware
    impact: "2"
    urgency: "2"
    channel: self_service
  links: {affects: [computer-16]}
  then:
    - ago: 2d 10:40
      by: person-1
      fields: {assignee: me, status: in_progress}
  unread:
    - by: person-4
      note:
        en: The new battery has arrived in Berlin. Shall I fit it?
        de: Der neue Akku ist in Berlin angekommen. Soll ich ihn einbauen?
- key: scanner
  kind: incident
  site: LYO
  ago: 4h
  by: person-18
  fields:
    title: {en: "Handheld scanner does not charge", de: "Handscanner lädt nicht"}
    description:
      en: "The cradle at gate 2 blinks red."
      de: "Die Ladeschale an Tor 2 blinkt rot."
    caller: person-18
    service: computers
    team: workplace
    category: hardware
    impact: "3"
    urgency: "2"
    channel: phone
    tags: [scanner]
  then:
    - ago: 220m
      by: me
      fields: {assignee: me, status: in_progress}
    - ago: 35m
      by: person-3
      fields: {status: resolved, resolution_code: solved, resolution_text: {en: "Cleaned the contacts.", de: "Kontakte gereinigt."}}
- key: phishing
  kind: incident
  site: BER
  ago: 28m
  by: person-19
  fields:
    title: {en: "I opened a suspicious invoice", de: "Ich habe eine verdächtige Rechnung geöffnet"}
    description:
      en: "The attachment asked me to sign in, and I entered my password before I noticed."
      de: "Der Anhang verlangte eine Anmeldung, und ich habe mein Passwort eingegeben, bevor es mir auffiel."
    caller: person-19
    service: exchange
    team: service-desk
    category: mail
    impact: "2"
    urgency: "1"
    channel: email
- key: wifi
  kind: incident
  site: LYO
  ago: 65m
  by: person-21
  fields:
    title: {en: "Wi-Fi drops in the canteen", de: "WLAN bricht in der Kantine ab"}
    description:
      en: "The card terminal loses its connection every few minutes."
      de: "Das Kartenterminal verliert alle paar Minuten die Verbindung."
    caller: person-21
    service: site-network
    team: network
    category: network
    impact: "2"
    urgency: "3"
    channel: self_service
- key: calendar
  kind: incident
  site: TOR
  ago: 1d 15:20
  by: person-20
  fields:
    title: {en: "Team calendar does not update on my phone", de: "Teamkalender wird auf dem Smartphone nicht aktualisiert"}
    description:
      en: "New appointments appear only on the laptop."
      de: "Neue Termine erscheinen nur auf dem Laptop."
    caller: person-20
    service: exchange
    team: service-desk
    category: mail
    impact: "3"
    urgency: "3"
    channel: email
  then:
    - ago: 1d 15:50
      by: person-2
      fields: {assignee: person-2, status: in_progress}
- key: deleted-folder
  kind: incident
  site: BER
  ago: 15m
  by: person-22
  fields:
    title: {en: "Restore the folder Tenders", de: "Ordner „Ausschreibungen“ wiederherstellen"}
    description:
      en: "It was still there on Friday evening."
      de: "Am Freitagabend war er noch da."
    caller: person-22
    service: file-storage
    team: platform
    category: software
    impact: "3"
    urgency: "1"
    channel: phone
- key: new-starter
  kind: request
  site: LYO
  ago: 5h
  by: person-24
  fields:
    title: {en: "Laptop and account for a new colleague", de: "Laptop und Konto für eine neue Kollegin"}
    description:
      en: "She starts in Purchasing next week."
      de: "Sie fängt nächste Woche im Einkauf an."
    caller: person-24
    service: computers
    team: workplace
    category: hardware
    impact: "3"
    urgency: "2"
    channel: self_service
  then:
    - ago: 4h
      by: tomas
      fields: {assignee: me, status: in_fulfilment}
- key: turin-visit
  kind: visit
  site: TOR
  ago: 40m
  by: person-8
  fields:
    title: {en: Check the line in the server room, de: Leitung im Serverraum prüfen}
    visit_for: turin-line
    technician: person-8
    set_off_at: -40m
    arrived_at: -30m
- key: label-visit
  kind: visit
  site: BER
  ago: 10m
  by: person-4
  fields: {title: {en: Replace the print head, de: Druckkopf tauschen}, visit_for: label-printer, technician: person-4, set_off_at: -10m}
