label: Ask for a restart
kind: incident
text: |
  Hello {caller},

  Please restart your computer and try again. If the issue persists, reply with a description of what you see on the screen.

  {me}
