# The starter pack's services that are live in the sample organisation, with their owners.
- change: vpn
  fields: {owner: "@jonas", deputy: "@mara", sla: standard, hours: office}
  then: [{ago: 30d 10:00, by: "@me", fields: {stage: live}}]
- change: site-network
  fields: {owner: "@jonas", sla: standard, hours: office}
  then: [{ago: 30d 10:05, by: "@me", fields: {stage: live}}]
- change: computers
  fields: {owner: "@jonas", sla: standard, hours: office}
  then: [{ago: 30d 10:07, by: "@me", fields: {stage: live}}]
- change: phones
  fields: {owner: "@me", deputy: "@jonas", sla: standard, hours: office}
  then: [{ago: 30d 10:07, by: "@me", fields: {stage: live}}]
- change: printing
  fields: {owner: "@jonas", sla: standard, hours: office}
  then: [{ago: 30d 10:07, by: "@me", fields: {stage: live}}]
- change: accounts
  fields: {owner: "@jonas", sla: standard, hours: office}
  then: [{ago: 30d 10:08, by: "@me", fields: {stage: live}}]
- change: exchange
  fields: {owner: "@me", sla: standard, hours: office}
  then: [{ago: 30d 10:10, by: "@me", fields: {stage: live}}]
- change: file-storage
  fields: {owner: "@me", sla: standard, hours: office}
  then: [{ago: 30d 10:15, by: "@me", fields: {stage: live}}]
