label: A phone
description: A mobile phone, a contract for one, or both.
services: [Phones and mobile contracts]
category: hardware
subcategory: Phone
title: Phone for {caller}
currency: EUR
price_words: {once: once, monthly: monthly}
questions:
  - key: what
    label: What is needed
    type: choice
    required: true
    choices:
      - {key: both, label: Phone and contract, price: "350", monthly: "18"}
      - {key: phone, label: Phone only, price: "350"}
      - {key: contract, label: Contract only, monthly: "18"}
  - key: number
    label: Number to keep
    type: text
    hint: Leave it empty for a new one.
    when: {what: [both, contract]}
  - key: abroad
    label: Used abroad
    type: flag
    monthly: "7"
    when: {what: [both, contract]}
approval:
  days: 5
  groups:
    - label: Owner of the service
      owner: true
    - label: Finance
      role: finance
      over: "1000"
tasks:
  - key: phone
    label: Order the phone
    when: {what: [both, phone]}
  - key: contract
    label: Order the contract
    description: With the number that stays, if there is one.
    when: {what: [both, contract]}
  - key: set-up
    label: Set up the phone, with lock and remote wipe
    after: [phone, contract]
    when: {what: [both, phone]}
  - key: hand-over
    label: Hand it over to {caller}
    after: [set-up]
done: Everything for {caller} is handed over. If the phone is ever lost, call the service desk at once.
