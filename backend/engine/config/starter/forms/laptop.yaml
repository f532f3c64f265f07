label: Request a laptop
description: A new or replacement laptop, set up and ready to use.
services: [Computers]
category: hardware
subcategory: Laptop or desktop
title: "{model}"
currency: EUR
price_words: {once: one-off cost, monthly: monthly cost}
questions:
  - key: reason
    label: Reason for the request
    type: choice
    required: true
    choices:
      - {key: new, label: First laptop}
      - {key: replacement, label: Replacement}
  - key: old
    label: Asset tag or name of the old laptop
    type: text
    required: true
    hint: See the label on the underside.
    when: {reason: [replacement]}
  - key: model
    label: Model
    type: choice
    required: true
    choices:
      - {key: standard, label: Standard laptop, price: "900"}
      - {key: light, label: Lightweight laptop for travel, price: "1300"}
      - {key: strong, label: High-performance laptop for CAD and video, price: "2100"}
  - key: why
    label: Intended use
    type: long
    required: true
    when: {model: [strong]}
  - key: screens
    label: Additional monitors
    type: number
    max: 2
    price: "180"
  - key: dock
    label: Docking station
    type: flag
    price: "150"
# Orders up to the amount in "over" are approved automatically.
approval:
  days: 5
  groups:
    - label: Service owner
      owner: true
      over: "1000"
    - label: Finance
      role: finance
      over: "1000"
tasks:
  - key: order
    label: "Order: {model}"
  - key: set-up
    label: Set up the laptop and sign in once
    description: Encrypt the disk, install updates and attach the asset label to the underside.
    after: [order]
  - key: hand-over
    label: Hand over the laptop and check it out to the user
    after: [set-up]
  - key: take-back
    label: Collect and wipe the old laptop ({old})
    after: [hand-over]
    when: {reason: [replacement]}
done: The laptop has been handed over. Please contact the service desk if anything is missing.
