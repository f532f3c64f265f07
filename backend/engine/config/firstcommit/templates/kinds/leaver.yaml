label: Leaver
kind: request
description: What has to be done when somebody leaves. It is made by itself when a person becomes inactive.
fields:
  title: "Leaver: "
  category: access
tags: [offboarding]
tasks:
  - title: Close all accounts
  - title: Take back devices, keys and badge
  - title: Hand over mailbox, files and open work
  - title: Free the licences
