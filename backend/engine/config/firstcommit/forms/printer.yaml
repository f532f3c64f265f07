label: A printer
description: A printer for a room or a team.
services: [Printers and scanners]
category: hardware
subcategory: Printer or scanner
title: Printer for {place}
currency: EUR
price_words: {once: once, monthly: monthly}
questions:
  - key: place
    label: Where it is to stand
    type: text
    required: true
  - key: people
    label: How many people will use it
    type: number
    required: true
    min: 1
  - key: model
    label: Which one
    type: choice
    required: true
    choices:
      - {key: desk, label: Black and white for a desk, price: "190"}
      - {key: team, label: Colour for a team, monthly: "45"}
  - key: scan
    label: It has to scan as well
    type: flag
approval:
  days: 5
  groups:
    - label: Owner of the service
      owner: true
    - label: Finance
      role: finance
      over: "1000"
tasks:
  - key: order
    label: "Order: {model}"
  - key: put-up
    label: "Put it up and connect it: {place}"
    after: [order]
  - key: scan
    label: Set up scanning to mailboxes
    after: [put-up]
    when: {scan: ["yes"]}
  - key: tell
    label: Print a test page and tell the people there
    after: [put-up, scan]
done: "The printer is ready: {place}. When the toner runs low, its number is on the label."
