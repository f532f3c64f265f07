label: Anleitung
kind: article
fields:
  body: |
    Beschreiben Sie, an wen sich die Anleitung richtet und was sie bewirkt.

    ## Voraussetzungen
    -

    ## Schritte
    1.

    ## Fehlerbehebung
    Beschreiben Sie, was zu versuchen ist, wer weiterhilft und welche Angaben benötigt werden.
