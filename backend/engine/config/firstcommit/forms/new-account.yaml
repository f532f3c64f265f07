label: An account for a new starter
description: Everything that somebody needs to sign in on their first day.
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
    label: Same rights as
    type: text
    hint: A colleague who does the same work. Their applications and folders are copied.
  - key: kind
    label: Kind of contract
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
    label: What else is needed
    type: long
approval:
  days: 3
  groups:
    - label: Owner of the service
      owner: true
tasks:
  - key: account
    label: Create the account and mailbox of {name}
  - key: rights
    label: Give it the rights of {like}
    after: [account]
    when: {like: ["*"]}
  - key: end
    label: Have the account end on {until}
    after: [account]
    when: {kind: [temporary]}
  - key: password
    label: Give the first password to {name} in person
    after: [account, rights, end]
done: The account of {name} is ready.
