label: Replace a failed disk
kind: change
description: Replaces one disk of a redundant array. Pre-approved, with no impact on users.
fields:
  type: standard
  title: "Replace a disk: "
  outage: "no"
  reason: The array is degraded, and another disk failure would cause data loss.
  plan: |
    1. Identify the disk by its fault LED and serial number.
    2. Remove the disk and insert the replacement.
    3. Monitor the array until the rebuild is complete.
  test_plan: The array reports a healthy state and the fault LED is off.
  backout_plan: Reinsert the old disk. The array remains in its previous state.
tasks:
  - title: Verify the latest backup
    part: Preparation
    compulsory: true
  - title: Replace the disk
    part: Implementation
  - title: Wait for the rebuild to complete
    part: Implementation
  - title: Record the new serial number on the asset
    part: Follow-up
