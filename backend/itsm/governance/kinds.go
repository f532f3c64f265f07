// Package governance defines the records and rules of governance, risk and compliance: risks, controls and their evidence, frameworks,
// access reviews, audits, policies and privacy.
//
// It is the root of the governance area. Operations are in service, routes in httpapi, and module registers the area.
package governance

import (
	"cmp"
	"slices"
	"time"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm/catalog"
	"holdfast/backend/service/sla"
)

// Kinds returns the record kinds of this package. All are shared by the whole organisation.
func Kinds() []record.Kind {
	kinds := slices.Concat(riskKinds(), controlKinds(), accessKinds(), auditKinds(), policyKinds(), privacyKinds(), soaKinds())
	for i := range kinds {
		kind := &kinds[i]
		kind.Shared, kind.Curated, kind.Title, kind.Like = true, kind.Name != KindGrant, trait.FieldTitle,
			cmp.Or(kind.Like, catalog.Service)
	}
	return append(kinds, privacyRequestKinds()...) // these have no permissions of their own
}

// Workflows returns the workflows of this package.
func Workflows() []workflow.Definition {
	return slices.Concat(riskWorkflows(), accessWorkflows(), auditWorkflows(), privacyWorkflows(), privacyRequestWorkflows())
}

// States that several kinds share.
const (
	Planned   = "planned"
	UnderWay  = "under_way"
	Closed    = "closed"
	Cancelled = "cancelled"
)

// likeTickets gives a kind the permissions of tickets, so that technicians can edit it. The other kinds have the permissions of
// services.
const likeTickets = "ticket"

var approverRoles = []string{"service-owner", "service-manager", "administrator"}

// ownedKind returns kind with a title, an owner, comments, links and the traits in more, and with numbering if it has a prefix.
func ownedKind(kind record.Kind, more ...record.Trait) record.Kind {
	traits := []record.Trait{trait.Titled, trait.Owned, trait.HasComments, trait.Linked}
	if kind.Prefix != "" {
		traits = slices.Insert(traits, 0, trait.Numbered)
	}
	return trait.Compose(kind, append(traits, more...)...)
}

// DayOf returns the midnight at which the date in a field begins, or zero if the field is empty.
func DayOf(state *record.State, field string, zone *time.Location) time.Time {
	if at := state.Time(field); !at.IsZero() {
		return sla.DateFromStored(at, zone).Midnight(zone)
	}
	return time.Time{}
}

// HasDayEnded reports whether a day has ended by now. It is false for the zero time.
func HasDayEnded(day, now time.Time) bool { return !day.IsZero() && !now.Before(day.AddDate(0, 0, 1)) }

// IsParticipantMutation reports whether a mutation answers an access review or acknowledges a policy, which anybody may be asked to do
// regardless of role.
func IsParticipantMutation(kind string, m *record.Mutation) bool {
	return m.Op == record.OpAppend && (kind == KindGrant && m.Field == FieldAnswers ||
		kind == KindPolicy && m.Field == FieldAcknowledgements)
}
