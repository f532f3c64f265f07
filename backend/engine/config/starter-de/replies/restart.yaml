label: Um einen Neustart bitten
kind: incident
text: |
  Guten Tag {caller},

  bitte starten Sie Ihren Computer neu und versuchen Sie es erneut. Falls der Fehler weiterhin auftritt, teilen Sie uns bitte mit, was auf dem Bildschirm angezeigt wird.

  {me}
