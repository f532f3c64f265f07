label: A part is ordered
kinds: [incident, request]
digit: 2
then:
  status: on_hold
  fields: {hold_reason: Waits for a part}
  tags: [part ordered]
  reply: |
    Hello {caller},

    we have ordered a part for “{title}” and go on as soon as it is here.

    {me}
