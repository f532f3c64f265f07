// Package continuity is the area for service continuity and availability management. It has no code of its own.
//
// Sub-package plan models continuity plans and their activations, bia models business impact analyses with RTO and RPO,
// major models major incidents, and outage models outages and availability. Operations are in service, routes in httpapi,
// and module registers the area.
package continuity
