// Package integration is the area for connections to other systems: mailboxes, directories, webhooks, the portal and scripts.
// It has no code of its own.
//
// Sub-package connection models the connections and their deliveries. Operations are in service, routes in httpapi, and module
// registers the area.
package integration
