label: Ask for more information
text: |
  Hello {caller},

  To continue with “{title}” we need the following information:

  1. 

  We will resume work as soon as we receive your reply.

  {me}
status: on_hold
fields:
  hold_reason: Awaiting the requester's reply
