label: Jemand kommt vorbei
text: |
  Guten Tag {caller},

  heute kommt jemand wegen {number} zu Ihnen. Passt es nicht mehr, antworten Sie bitte.

  {me}
