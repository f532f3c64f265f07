package service

import (
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/people/paging"
	"holdfast/backend/itsm/people/rota"
	"holdfast/backend/site"
)

// Extension returns what the area tells the generic views and operations about its records.
func Extension() site.Extension {
	return site.Extension{
		DoubleWork: site.DoubleWorkRules(SharedAddresses()),
		Kinds: map[string]site.Presenter{
			rota.Kind:       {ComputedFields: []string{rota.FieldSchedule}},
			identity.Person: {DisplayAs: map[string]string{identity.FieldDirectoryGrants: identity.FieldRoles}},
			identity.Team:   {DisplayAs: map[string]string{identity.FieldDirectoryGrants: identity.FieldMembers}},
		},
		Checks:            pagingChecks,
		DescribeEntry:     describeEntry,
		IsMentionAnswered: paging.IsMentionAnswered,
	}
}

// describeEntry returns the display text of a structured field value: an entry of the alert log or a rota's rotation order. It reports
// false for any other field.
func describeEntry(v *site.Services, field string, value record.Value) (i18n.Text, bool) {
	if text, known := describeLogEntry(v, field, value); known {
		return text, true
	}
	return describeRotationOrder(v, field, value)
}
