label: A laptop
description: A new or a replacement laptop, set up and ready to work with.
services: [Computers]
category: hardware
subcategory: Laptop or desktop
title: "{model}"
currency: EUR
price_words: {once: once, monthly: monthly}
questions:
  - key: reason
    label: What is it for
    type: choice
    required: true
    choices:
      - {key: new, label: Somebody has none}
      - {key: replacement, label: It replaces another one}
  - key: old
    label: Number or name of the old one
    type: text
    required: true
    hint: It stands on the label underneath.
    when: {reason: [replacement]}
  - key: model
    label: Which one
    type: choice
    required: true
    choices:
      - {key: standard, label: Standard laptop, price: "900"}
      - {key: light, label: Light laptop for those who travel, price: "1300"}
      - {key: strong, label: Strong laptop for drawings and video, price: "2100"}
  - key: why
    label: What it has to do
    type: long
    required: true
    when: {model: [strong]}
  - key: screens
    label: Extra screens
    type: number
    max: 2
    price: "180"
  - key: dock
    label: Docking station
    type: flag
    price: "150"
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
  - key: set-up
    label: Set it up and sign it in once
    description: Encrypt the disk, install the updates, and stick the label underneath.
    after: [order]
  - key: hand-over
    label: Hand it over and note who has it
    after: [set-up]
  - key: take-back
    label: Take back the old one ({old}) and wipe it
    after: [hand-over]
    when: {reason: [replacement]}
done: The laptop is handed over. Tell the service desk if anything is missing.
