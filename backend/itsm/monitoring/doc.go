// Package monitoring is the area for monitoring and event management. It has no code of its own.
//
// Sub-package alert models alerts and parses the webhooks of monitoring tools, check models the built-in checks and their
// history, and probe runs those checks over the network. Operations are in service, routes in httpapi, and module registers
// the area.
package monitoring
