label: How-to guide
kind: article
fields:
  body: |
    Describe who this guide is for and what it achieves.

    ## Before you begin
    -

    ## Steps
    1.

    ## Troubleshooting
    Describe what to try, whom to contact and which details to provide.
