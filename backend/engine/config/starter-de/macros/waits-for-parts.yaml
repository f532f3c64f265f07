label: Ein Teil ist bestellt
kinds: [incident, request]
digit: 2
then:
  status: on_hold
  fields: {hold_reason: Wartet auf ein Teil}
  tags: [Teil bestellt]
  reply: |
    Hallo {caller},

    für „{title}“ haben wir ein Teil bestellt. Sobald es da ist, geht es weiter.

    {me}
