package service

import (
	"holdfast/backend/engine/cannedresponse"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/ticket"
	"holdfast/backend/itsm/ticket/visit"
	"holdfast/backend/service/task"
	"holdfast/backend/site"
)

// Extension returns what the area tells the generic views and operations about its records.
func Extension() site.Extension {
	presenter := site.Presenter{
		PreferredByNumber: true, ChoiceKinds: map[string]string{ticket.FieldCategory: ticket.Category}, PDFSection: PrintTimeSpent,
		PDFForOutsiders: withoutOtherRequesters, PhoneFields: phoneTicketFields,
	}
	return site.Extension{
		DoubleWork: site.DoubleWorkRules(DoubleBookings()),
		Delays:     listDelays,
		Kinds: map[string]site.Presenter{
			ticket.Incident: presenter,
			ticket.Request:  presenter,
			task.Task:       {PhoneFields: []string{trait.FieldStatus}, PDFSection: PrintTimeSpent},
			visit.Visit:     {PhoneFields: phoneVisitFields},

			cannedresponse.Kind: {Needs: cannedresponse.Feature, HiddenFromSearch: true, HiddenFromActivity: true},
		},
		Fields: map[string]site.FieldOptions{
			ticket.FieldChannel:     site.Internal,
			ticket.FieldDueReason:   site.Internal,
			ticket.FieldDueOverride: site.Internal,
			ticket.FieldRatings:     site.Itemised,
			trait.FieldAlertLog:     site.Computed | site.Internal,
			visit.FieldFromStock:    site.Computed,
			visit.FieldTravel:       site.Computed,
			visit.FieldWork:         site.Computed,
		},
		DescribeEntry: describeSLAEntry,
	}
}
