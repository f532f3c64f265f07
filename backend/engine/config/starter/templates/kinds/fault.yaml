label: Troubleshooting
kind: article
fields:
  body: |
    ## Symptoms
    Describe what users see, including the exact error message.

    ## Solution
    1.

    ## Cause
