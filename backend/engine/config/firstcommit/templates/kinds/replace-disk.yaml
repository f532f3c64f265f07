label: Replace a failed disk
kind: change
description: One disk of a set that goes on without it. Approved beforehand; nobody notices.
fields:
  type: standard
  title: "Replace a disk: "
  outage: "no"
  reason: The set works, but another loss would take its data.
  plan: |
    1. Find the disk by its light and its serial number.
    2. Take it out, put the new one in.
    3. Watch the set until it is whole.
  test_plan: The set says that it is whole, and the light is off.
  backout_plan: The old disk goes back in; the set stays as it was.
tasks:
  - title: The last backup is whole
    part: Before
    compulsory: true
  - title: Replace the disk
    part: Work
  - title: Wait until the set is whole again
    part: Work
  - title: Write the new serial number down at the asset
    part: After
