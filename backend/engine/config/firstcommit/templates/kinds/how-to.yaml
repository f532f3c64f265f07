label: How something is done
kind: article
fields:
  body: |
    For whom this is, and what it gives them.

    ## Before you begin
    -

    ## Steps
    1.

    ## When it does not work
    What to try, and whom to ask with which details.
