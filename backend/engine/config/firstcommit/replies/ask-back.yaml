label: Ask back and wait
text: |
  Hello {caller},

  to go on with “{title}” we need to know:

  1. 

  Answer this and we take it up again.

  {me}
status: on_hold
fields:
  hold_reason: Waits for the caller's answer
