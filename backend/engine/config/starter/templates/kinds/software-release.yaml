label: Software release
kind: release
description: Several changes to an application that are deployed together.
fields:
  title: "Release: "
  backout_plan: |
    Keep the previous version available. State who decides on a backout, by when, and how long it takes:
tasks:
  - title: Pass the integration test on the test system
    part: Test
    compulsory: true
  - title: Pass the user acceptance test
    part: Test
    compulsory: true
  - title: Test the backout plan
    part: Test
    compulsory: true
  - title: Brief the service desk on the changes and likely questions
    part: Training
    compulsory: true
  - title: Update articles and screenshots
    part: Training
  - title: Deploy the release
    part: Deployment
  - title: Monitor incidents for three days
    part: Deployment
