label: Part ordered
kinds: [incident, request]
digit: 2
then:
  status: on_hold
  fields: {hold_reason: Awaiting a part}
  tags: [part ordered]
  reply: |
    Hello {caller},

    We have ordered a part for “{title}” and will continue as soon as it arrives.

    {me}
