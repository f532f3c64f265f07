label: Server security updates
kind: change
description: Installs vendor updates on one server at a time, during its maintenance window.
fields:
  type: standard
  title: "Security updates: "
  outage: "yes"
  reason: Closes known vulnerabilities.
  plan: |
    1. Take a snapshot.
    2. Install the updates and restart.
    3. Test the services on the server.
  test_plan: Every service on the server responds.
  backout_plan: Revert to the snapshot.
tasks:
  - title: Take a snapshot
    part: Preparation
    compulsory: true
  - title: Install the updates and restart
    part: Implementation
  - title: Test every service on the server
    part: Follow-up
  - title: Remove the snapshot after three days
    part: Follow-up
