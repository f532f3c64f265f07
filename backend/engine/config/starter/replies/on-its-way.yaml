label: Technician on the way
text: |
  Hello {caller},

  A technician will visit you today about {number}. If this is no longer convenient, please reply to this message.

  {me}
