label: Fehler und Abhilfe
kind: article
fields:
  body: |
    ## Wann das hilft
    Was man sieht, mit den Worten der Meldung.

    ## Was zu tun ist
    1.

    ## Warum es geschieht
