label: Netzwerkausfall am Standort
kind: incident
description: Ein ganzer Standort ist offline. Folgen Sie dem Runbook „Netzwerkausfall am Standort beheben“.
fields:
  title: "Netzwerkausfall am Standort: "
  category: network
  impact: "1"
  urgency: "1"
  channel: phone
  description: |
    Seit wann besteht der Ausfall, und was funktioniert noch?

    - Kabel:
    - WLAN:
    - Telefone:

    Strom im Technikraum:
tags: [Ausfall]
