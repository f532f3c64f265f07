label: Nachfragen und warten
text: |
  Guten Tag {caller},

  damit wir bei „{title}“ weiterkommen, brauchen wir noch:

  1. 

  Sobald Sie antworten, geht es weiter.

  {me}
status: on_hold
fields:
  hold_reason: Wartet auf die Antwort
