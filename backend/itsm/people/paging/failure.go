package paging

import (
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
)

// Cause says why a page cannot rely on a person on call. The values are stored in the notes of pages.
type Cause string

// The causes of a Failure.
const (
	NoSchedule   Cause = "no_schedule"
	NobodyOnCall Cause = "nobody_on_call"
	Inactive     Cause = "inactive"
	NoAccess     Cause = "no_access"
	Absent       Cause = "absent"
)

// Failure says why a page goes to a fallback. It is zero if the person on call can take the page.
type Failure struct {
	Cause  Cause
	Person record.ID // the person on call, if there is one
}

// Text explains the failure without quoting the incident, which may be restricted. It is zero if there is no failure.
func (f Failure) Text(nameOf func(record.ID) string) i18n.Text {
	switch f.Cause {
	case NoSchedule:
		return i18n.T("people.noSchedule", "No on-call schedule covers this incident.")
	case NobodyOnCall:
		return i18n.T("people.nobodyOnCall", "Nobody is on call.")
	case Inactive:
		return i18n.T("people.onCallInactive", "{{.name}} was on call, but has been deactivated.", "name", nameOf(f.Person))
	case NoAccess:
		return i18n.T(
			"people.notPagedOutsider", "{{.name}} has not been paged, because they cannot read this restricted incident.",
			"name", nameOf(f.Person),
		)
	case Absent:
		return i18n.T("people.onCallAbsent", "{{.name}} is on call, but absent.", "name", nameOf(f.Person))
	}
	return i18n.Text{}
}
