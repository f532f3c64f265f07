label: Weitere Informationen anfordern
text: |
  Guten Tag {caller},

  um „{title}“ weiter bearbeiten zu können, benötigen wir folgende Informationen:

  1. 

  Sobald uns Ihre Antwort vorliegt, setzen wir die Bearbeitung fort.

  {me}
status: on_hold
fields:
  hold_reason: Wartet auf Antwort der anfragenden Person
