label: Request an account for a new starter
description: Everything that a new colleague needs to sign in on their first day.
services: [Accounts and passwords]
category: access
subcategory: New account
title: Account for {name}
questions:
  - key: name
    label: Name of the new colleague
    type: text
    required: true
  - key: start
    label: First day
    type: date
    required: true
  - key: team
    label: Team
    type: text
    required: true
  - key: like
    label: Same access as
    type: text
    hint: A colleague in the same role. Their access to applications and folders is copied.
  - key: kind
    label: Employment type
    type: choice
    required: true
    choices:
      - {key: employee, label: Employee}
      - {key: temporary, label: Temporary or external}
  - key: until
    label: Last day
    type: date
    required: true
    hint: The account is closed on that day.
    when: {kind: [temporary]}
  - key: more
    label: Additional requirements
    type: long
approval:
  days: 3
  groups:
    - label: Service owner
      owner: true
tasks:
  - key: account
    label: Create the account and mailbox for {name}
  - key: rights
    label: Grant the same access as {like}
    after: [account]
    when: {like: ["*"]}
  - key: end
    label: Set the account to expire on {until}
    after: [account]
    when: {kind: [temporary]}
  - key: password
    label: Give the initial password to {name} in person
    after: [account, rights, end]
done: The account for {name} is ready.
