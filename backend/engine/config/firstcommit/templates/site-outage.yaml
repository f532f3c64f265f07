label: Site without network
kind: incident
description: A whole site is cut off. Follow the runbook "Site cut off from the network".
fields:
  title: "Site without network: "
  category: network
  impact: "1"
  urgency: "1"
  channel: phone
  description: |
    Since when, and what still works?

    - wired:
    - wireless:
    - phones:

    Power in the communications room:
tags: [outage]
