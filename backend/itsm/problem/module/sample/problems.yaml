# The problem behind the three VPN incidents, with a known root cause and workaround.
- key: vpn-old-clients
  kind: problem
  ago: 2d 14:10
  by: "@mara"
  fields:
    title: {en: VPN disconnects after an hour on older clients, de: VPN bricht bei älteren Clients nach einer Stunde ab}
    description:
      en: Three users in two departments lose their VPN tunnel about 60 minutes after signing in. This started after the gateway update.
      de: Bei drei Benutzern aus zwei Abteilungen bricht der VPN-Tunnel etwa 60 Minuten nach der Anmeldung ab. Der Fehler tritt seit dem Update des Gateways auf.
    symptoms:
      en: The tunnel drops after an hour while other websites keep working. Reconnecting works immediately.
      de: Der Tunnel bricht nach einer Stunde ab, andere Websites bleiben erreichbar. Eine erneute Anmeldung funktioniert sofort.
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
          en: Since the update, the gateway renews its keys every hour. Clients older than version 5.1 do not support key renewal and are disconnected.
          de: Seit dem Update erneuert das Gateway stündlich seine Schlüssel. Clients vor Version 5.1 unterstützen das nicht und werden getrennt.
        workaround:
          en: Choose **Reset connection** in the client and sign in again. Do this just before a long call to get a full hour without interruption.
          de: Wählen Sie im Client **Verbindung zurücksetzen** und melden Sie sich neu an. Tun Sie das direkt vor längeren Gesprächen, dann bleibt die Verbindung eine volle Stunde bestehen.
        fix:
          en: Install client 5.2 on the eleven computers that still have 5.0.
          de: Client 5.2 auf den elf Rechnern installieren, die noch Version 5.0 verwenden.
      notes:
        en: The gateway log shows disconnections after exactly 3600 seconds, and only for client 5.0.
        de: Das Gateway-Protokoll zeigt Abbrüche nach genau 3600 Sekunden, ausschließlich bei Client 5.0.
    - {ago: 1d 16:30, by: "@mara", fields: {status: fixing}}
