label: Site network outage
kind: incident
description: A whole site is offline. Follow the runbook “Recover from a site network outage”.
fields:
  title: "Site network outage: "
  category: network
  impact: "1"
  urgency: "1"
  channel: phone
  description: |
    When did the outage start, and what still works?

    - wired:
    - wireless:
    - phones:

    Power in the communications room:
tags: [outage]
