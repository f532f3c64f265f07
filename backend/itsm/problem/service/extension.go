package service

import (
	"holdfast/backend/itsm/problem"
	ticketservice "holdfast/backend/itsm/ticket/service"
	"holdfast/backend/site"
)

// Extension returns what the area tells the generic views and operations about its records.
func Extension() site.Extension {
	return site.Extension{
		Kinds: map[string]site.Presenter{
			problem.Problem: {
				ComputedFields: []string{problem.FieldKnownError}, DescribeTransition: describeTransition,
				PDFSection: ticketservice.PrintTimeSpent,
			},
		},
	}
}
