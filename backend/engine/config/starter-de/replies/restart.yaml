label: Um einen Neustart bitten
kind: incident
text: |
  Guten Tag {caller},

  bitte starten Sie den Computer neu und versuchen Sie es noch einmal. Tritt es wieder auf, antworten Sie mit dem, was auf dem Bildschirm steht.

  {me}
