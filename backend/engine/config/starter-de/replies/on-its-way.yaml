label: Techniker ist unterwegs
text: |
  Guten Tag {caller},

  heute kommt ein Techniker wegen {number} zu Ihnen. Falls der Termin nicht mehr passt, antworten Sie bitte auf diese Nachricht.

  {me}
