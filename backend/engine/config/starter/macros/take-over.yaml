label: Assign to me and start work
kinds: [incident]
digit: 1
then:
  status: in_progress
  fields: {assignee: me}
  reply: |
    Hello {caller},

    I am now working on “{title}” ({number}) and will keep you updated.

    {me}
