label: Leaver
kind: request
description: Offboarding checklist. It is created automatically when a person is deactivated.
fields:
  title: "Leaver: "
  category: access
tags: [offboarding]
tasks:
  - title: Close all accounts
  - title: Collect devices, keys and badge
  - title: Hand over mailbox, files and open work
  - title: Release the licences
