label: So geht es
kind: article
fields:
  body: |
    Für wen das ist, und was es bringt.

    ## Vorher
    -

    ## Schritte
    1.

    ## Wenn es nicht klappt
    Was man versucht, und wen man mit welchen Angaben fragt.
