// Package integration is the area for connections to other systems: mailboxes, directories, webhooks, notification channels, the portal,
// browser access and scripts. It has no code of its own.
//
// Sub-package connection models the connections and their deliveries, channel models notification channels, and outbound decides what is
// sent through those and when. Operations are in service, routes in httpapi, and module registers the area.
package integration
