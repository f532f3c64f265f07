package service

import (
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/ticket/visit"
)

// guardLoggedTime refuses a time entry whose duration does not fit into its day.
func guardLoggedTime(c *desk.GuardContext) (*record.Reason, error) {
	logged := c.Edited[visit.FieldLogged]
	if minutes := logged.AsInteger(); len(logged) == 0 || minutes >= 1 && minutes <= visit.MaxLoggedMinutes {
		return nil, nil
	}
	return record.NewReason(desk.ReasonMissing, i18n.T(
		"visit.loggedOutOfRange", "Enter a duration between 1 minute and 24 hours. Log longer work as one entry for each day.",
	), nil), nil
}
