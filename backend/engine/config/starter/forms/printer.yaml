label: Request a printer
description: A printer for a room or a team.
services: [Printers and scanners]
category: hardware
subcategory: Printer or scanner
title: Printer for {place}
currency: EUR
price_words: {once: one-off cost, monthly: monthly cost}
questions:
  - key: place
    label: Installation location
    type: text
    required: true
  - key: people
    label: Number of users
    type: number
    required: true
    min: 1
  - key: model
    label: Model
    type: choice
    required: true
    choices:
      - {key: desk, label: Black-and-white desktop printer, price: "190"}
      - {key: team, label: Colour workgroup printer, monthly: "45"}
  - key: scan
    label: Scanning required
    type: flag
tasks:
  - key: order
    label: "Order: {model}"
  - key: put-up
    label: "Install and connect the printer: {place}"
    after: [order]
  - key: scan
    label: Set up scan to email
    after: [put-up]
    when: {scan: ["yes"]}
  - key: tell
    label: Print a test page and notify the users
    after: [put-up, scan]
done: "The printer is ready: {place}. To order toner, quote the number on the printer's label."
