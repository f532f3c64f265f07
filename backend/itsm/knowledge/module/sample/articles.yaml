# Publishes the workaround for the VPN disconnections in the portal.
- change: reset-vpn
  fields: {in_portal: true}
  links: {explains: ["@vpn-old-clients"]}
  then: [{ago: 1d 16:20, by: "@mara", fields: {status: published}}]
