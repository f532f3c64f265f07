label: Somebody is on the way
text: |
  Hello {caller},

  somebody comes to you today about {number}. If it no longer suits you, answer this.

  {me}
