label: Security updates of a server
kind: change
description: The maker's updates, one server after the other, in its time for maintenance.
fields:
  type: standard
  title: "Security updates: "
  outage: "yes"
  reason: Known holes are closed.
  plan: |
    1. Make a snapshot.
    2. Install the updates, start anew.
    3. Try what runs on it.
  test_plan: Each service on it answers.
  backout_plan: Go back to the snapshot.
tasks:
  - title: Make a snapshot
    part: Before
    compulsory: true
  - title: Install the updates and start anew
    part: Work
  - title: Try each service that runs on it
    part: After
  - title: Remove the snapshot after three days
    part: After
