# Three people lose their connection in the same way. Behind it stands one problem, whose cause and workaround are known.
- key: vpn-old-clients
  kind: problem
  ago: 2d 14:10
  by: "@mara"
  fields:
    title: {en: VPN closes after an hour on older clients, de: VPN bricht bei älteren Programmen nach einer Stunde ab}
    description:
      en: Three people in two departments lose their tunnel about 60 minutes after they signed in. It began with the update of the gateway.
      de: Drei Personen aus zwei Abteilungen verlieren den Tunnel etwa 60 Minuten nach der Anmeldung. Es begann mit dem Update des Gateways.
    symptoms:
      en: The tunnel closes on the hour, other internet pages keep working. Signing in again works at once.
      de: Der Tunnel schließt sich nach einer Stunde, andere Seiten im Internet gehen weiter. Neu anmelden geht sofort.
    service: "@vpn"
    impact: "2"
    urgency: "2"
    owner: "@jonas"
    team: "@network"
    assignee: "@mara"
    tags: [vpn]
  then:
    - {ago: 2d 14:40, by: "@mara", fields: {status: assess}}
    - {ago: 2d 15:05, by: "@mara", fields: {status: analysis}}
    - ago: 1d 15:30
      by: "@mara"
      fields:
        cause:
          en: Since its update the gateway renews its keys every hour. Clients before version 5.1 do not take part and are cut off.
          de: Seit seinem Update erneuert das Gateway jede Stunde seine Schlüssel. Programme vor Version 5.1 machen das nicht mit und werden getrennt.
        workaround:
          en: Choose **Reset connection** in the client and sign in again. Whoever does so before a long call has a full hour.
          de: Im Programm **Verbindung zurücksetzen** wählen und neu anmelden. Wer das vor einem langen Gespräch tut, hat eine volle Stunde.
        fix:
          en: Install client 5.2 on the eleven computers that still have 5.0.
          de: Auf den elf Rechnern, die noch 5.0 haben, das Programm 5.2 einrichten.
      notes:
        en: The gateway's log shows the cuts at exactly 3600 seconds, and only for client 5.0.
        de: Im Protokoll des Gateways stehen die Abbrüche bei genau 3600 Sekunden, und nur mit dem Programm 5.0.
    - {ago: 1d 16:30, by: "@mara", fields: {status: fixing}}
