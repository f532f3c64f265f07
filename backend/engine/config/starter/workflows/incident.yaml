# The incident workflow. A closed incident cannot be reopened: create a follow-up instead.
states:
  - key: new
    label: New
    phase: open
    initial: true
    required: [title, caller, channel]
  - key: assigned
    label: Assigned
    phase: open
    required: [team, assignee]
  - key: in_progress
    label: In progress
    phase: open
  - key: on_hold
    label: On hold
    phase: paused
    required: [hold_reason]
  - key: resolved
    label: Resolved
    phase: resolved
    closes_after_days: 10
    required: [service, resolution_code, resolution_text]
  - key: closed
    label: Closed
    phase: closed
  - key: cancelled
    label: Cancelled
    phase: closed
    required: [cancel_reason]

transitions:
  - from: new
    to: assigned
    label: Assign
  - from: new
    to: in_progress
    label: Start work
  - from: new
    to: on_hold
    label: Put on hold
  - from: new
    to: cancelled
    label: Cancel ticket
  - from: assigned
    to: in_progress
    label: Start work
  - from: assigned
    to: on_hold
    label: Put on hold
  - from: assigned
    to: cancelled
    label: Cancel ticket
  - from: in_progress
    to: resolved
    label: Resolve
  - from: in_progress
    to: on_hold
    label: Put on hold
  - from: in_progress
    to: assigned
    label: Reassign
  - from: in_progress
    to: cancelled
    label: Cancel ticket
  - from: on_hold
    to: in_progress
    label: Resume
  - from: on_hold
    to: cancelled
    label: Cancel ticket
  - from: resolved
    to: closed
    label: Close
  - from: resolved
    to: in_progress
    label: Reopen
