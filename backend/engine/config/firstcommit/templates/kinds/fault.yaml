label: Fault and remedy
kind: article
fields:
  body: |
    ## When this helps
    What people see, with the words of the message.

    ## What to do
    1.

    ## Why it happens
