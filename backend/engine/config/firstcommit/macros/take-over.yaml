label: Take it over and begin
kinds: [incident]
digit: 1
then:
  status: in_progress
  fields: {assignee: me}
  reply: |
    Hello {caller},

    I am looking into “{title}” ({number}) now and will be in touch.

    {me}
