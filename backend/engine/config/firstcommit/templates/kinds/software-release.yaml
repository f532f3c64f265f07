label: Software release
kind: release
description: Several changes of a program that go out together.
fields:
  title: "Release: "
  backout_plan: |
    The version before stays at hand. Who decides to go back, until when, and how long it takes:
tasks:
  - title: All that it contains works together on the test system
    part: Test
    compulsory: true
  - title: People who use it daily have tried it
    part: Test
    compulsory: true
  - title: The way back has been tried
    part: Test
    compulsory: true
  - title: The service desk knows what changes and what will be asked
    part: Training
    compulsory: true
  - title: Articles and pictures show the new version
    part: Training
  - title: Roll it out
    part: Deployment
  - title: Watch incidents for three days
    part: Deployment
