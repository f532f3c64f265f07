label: Request a phone
description: A mobile phone, a mobile contract or both.
services: [Phones and mobile contracts]
category: hardware
subcategory: Phone
title: Phone for {caller}
currency: EUR
price_words: {once: one-off cost, monthly: monthly cost}
questions:
  - key: what
    label: What do you need?
    type: choice
    required: true
    choices:
      - {key: both, label: Phone and contract, price: "350", monthly: "18"}
      - {key: phone, label: Phone only, price: "350"}
      - {key: contract, label: Contract only, monthly: "18"}
  - key: number
    label: Phone number to keep
    type: text
    hint: Leave empty to get a new number.
    when: {what: [both, contract]}
  - key: abroad
    label: International roaming
    type: flag
    monthly: "7"
    when: {what: [both, contract]}
tasks:
  - key: phone
    label: Order the phone
    when: {what: [both, phone]}
  - key: contract
    label: Order the contract
    description: Port the existing number, if one was given.
    when: {what: [both, contract]}
  - key: set-up
    label: Set up the phone with screen lock and remote wipe
    after: [phone, contract]
    when: {what: [both, phone]}
  - key: hand-over
    label: Hand over to {caller}
    after: [set-up]
done: The order for {caller} has been handed over. If the phone is lost, call the service desk immediately.
