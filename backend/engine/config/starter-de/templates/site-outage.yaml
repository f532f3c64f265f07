label: Standort ohne Netz
kind: incident
description: Ein ganzer Standort ist abgeschnitten. Folgen Sie der Anleitung „Standort vom Netz abgeschnitten“.
fields:
  title: "Standort ohne Netz: "
  category: network
  impact: "1"
  urgency: "1"
  channel: phone
  description: |
    Seit wann, und was geht noch?

    - Kabel:
    - WLAN:
    - Telefone:

    Strom im Technikraum:
tags: [Ausfall]
