label: Fehlerbehebung
kind: article
fields:
  body: |
    ## Symptome
    Beschreiben Sie, was Benutzer sehen, einschließlich der genauen Fehlermeldung.

    ## Lösung
    1.

    ## Ursache
