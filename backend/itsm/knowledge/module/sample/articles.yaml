# The article that tells everybody what helps against the cut connections.
- change: reset-vpn
  fields: {in_portal: true}
  links: {explains: ["@vpn-old-clients"]}
  then: [{ago: 1d 16:20, by: "@mara", fields: {status: published}}]
