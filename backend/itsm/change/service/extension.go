package service

import (
	"holdfast/backend/itsm/change"
	"holdfast/backend/itsm/change/meeting"
	ticketservice "holdfast/backend/itsm/ticket/service"
	"holdfast/backend/site"
)

// Extension returns what the area tells the generic views and operations about its records.
func Extension() site.Extension {
	return site.Extension{
		Kinds: map[string]site.Presenter{
			change.Change: {
				PDFSection:      ticketservice.PrintTimeSpent,
				TemplateField:   change.FieldProcedure,
				ApprovalSummary: changeSummary,
			},
			meeting.Meeting: {HostsVotes: true, Result: discussedChanges},
		},
	}
}
