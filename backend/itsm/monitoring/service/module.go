// Package service runs the built-in checks, records the alerts that they and monitoring tools report, and correlates those into incidents.
// It also computes the area's views and documents.
package service

import (
	"slices"

	"holdfast/backend/desk"
	"holdfast/backend/itsm/monitoring/alert"
	"holdfast/backend/itsm/monitoring/check"
)

// Module returns what the monitoring area adds to the desk.
func Module() desk.Module {
	return desk.Module{
		Kinds:     slices.Concat(alert.Kinds(), check.Kinds()),
		Workflows: alert.Workflows(),
		Guards:    []desk.Guard{{Stage: desk.AuthorsDevice, Check: refusePasswordInAddress}},
		Actions: map[string]desk.SystemAction{
			actionAlert: {IsObsolete: func(c *desk.ProposalContext) (bool, error) { return isAlertEditObsolete(c.State, c.Edit), nil }},
			actionCorrelate: {
				IsObsolete: func(c *desk.ProposalContext) (bool, error) { return isCorrelationObsolete(c.Reader, c.Edit) },
				// An incident whose alerts have cleared is resolved at once, even without a service.
				SkipsWorkflow: true,
			},
		},
	}
}
