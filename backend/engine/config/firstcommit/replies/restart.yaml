label: Ask for a restart
kind: incident
text: |
  Hello {caller},

  please restart the computer and try again. Does it happen all the same, answer with what you see on the screen.

  {me}
