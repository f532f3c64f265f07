# Maps a ServiceNow incident event log to incidents with their history. Each row is one state of one incident.
label: ServiceNow incident event log
missing: "?"
date_format: DD-MM-YYYY hh:mm
zone: UTC

# The columns that identify the incident, the step, its time and its author.
number: number
step: sys_mod_count
step_at: sys_updated_at
step_by: sys_updated_by
opened_at: opened_at
opened_by: opened_by

state: incident_state
states:
  New: new
  Active: in_progress
  Awaiting User Info: on_hold
  Awaiting Problem: on_hold
  Awaiting Vendor: on_hold
  Awaiting Evidence: on_hold
  Resolved: resolved
  Closed: closed

# The log has no title column, so the title is built from these columns.
title: [u_symptom, category, subcategory]

# Fields are set in this order. Unlisted values are imported unchanged, or left empty if listed_only is set.
fields:
  - column: incident_state
    field: hold_reason
    listed_only: true
    values:
      Awaiting User Info: Waiting for the requester
      Awaiting Problem: Waiting for a problem
      Awaiting Vendor: Waiting for a supplier
      Awaiting Evidence: Waiting for evidence
  - column: caller_id
    field: caller
    kind: person
  - column: contact_type
    field: channel
    values:
      Phone: phone
      Email: email
      Self service: self_service
      IVR: phone
      Direct opening: walk_in
  - column: location
    field: location
    kind: location
  - column: category
    field: category
    kind: category
  - column: subcategory
    field: subcategory
  - column: impact
    field: impact
    values:
      1 - High: "1"
      2 - Medium: "2"
      3 - Low: "3"
  - column: urgency
    field: urgency
    values:
      1 - High: "1"
      2 - Medium: "2"
      3 - Low: "3"
  - column: priority
    field: priority
    values:
      1 - Critical: "1"
      2 - High: "2"
      3 - Moderate: "3"
      4 - Low: "4"
      5 - Planning: "5"
  - column: assignment_group
    field: team
    kind: team
  - column: assigned_to
    field: assignee
    kind: person
  - column: closed_code
    field: resolution_code

# Source columns that are stored with the incident for comparison.
facts:
  - made_sla
  - reopen_count
  - reassignment_count
  - resolved_at
  - closed_at
  - opened_by
  - sys_created_by
  - sys_created_at
  - resolved_by
  - u_symptom
  - cmdb_ci
  - knowledge
  - u_priority_confirmation
  - notify
  - problem_id
  - rfc
  - vendor
  - caused_by
