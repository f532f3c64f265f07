// Package governance holds the rules of risks, controls, access, audits, policies and privacy.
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

// Kinds gives the definitions of this area. They hold for the whole organisation.
func Kinds() []record.Kind {
	kinds := slices.Concat(riskKinds(), controlKinds(), accessKinds(), auditKinds(), policyKinds(), privacyKinds())
	for i := range kinds {
		kind := &kinds[i]
		kind.Shared, kind.Curated, kind.Title, kind.Like = true, kind.Name != KindGrant, trait.FieldTitle, cmp.Or(kind.Like, catalog.Service)
	}
	return kinds
}

// Lifecycles gives those of this area.
func Lifecycles() []workflow.Definition {
	return slices.Concat(riskLifecycles(), accessLifecycles(), auditLifecycles(), privacyLifecycles())
}

// States that several kinds have.
const (
	Planned   = "planned"
	UnderWay  = "under_way"
	Closed    = "closed"
	Cancelled = "cancelled"
)

// likeTickets gives technicians the rights in a kind. The others are for whoever edits services.
const likeTickets = "ticket"

var deciders = []string{"service-owner", "service-manager", "administrator"}

// owned composes a kind that somebody answers for.
func owned(kind record.Kind, more ...record.Trait) record.Kind {
	traits := []record.Trait{trait.Titled, trait.Owned, trait.Discussed, trait.Linked}
	if kind.Prefix != "" {
		traits = slices.Insert(traits, 0, trait.Numbered)
	}
	return trait.Compose(kind, append(traits, more...)...)
}

// DayOf gives the midnight at which the day in a field begins; zero where it is empty.
func DayOf(state *record.State, field string, zone *time.Location) time.Time {
	if at := state.Time(field); !at.IsZero() {
		return sla.DateMeant(at, zone).Midnight(zone)
	}
	return time.Time{}
}

// IsOver reports whether a day has ended. No day never does.
func IsOver(day, now time.Time) bool { return !day.IsZero() && !now.Before(day.AddDate(0, 0, 1)) }

// TakesPart reports whether a mutation is an answer that anybody may be asked for, whatever their role.
func TakesPart(kind string, m *record.Mutation) bool {
	return m.Op == record.OpAppend && (kind == KindGrant && m.Field == FieldAnswers || kind == KindPolicy && m.Field == FieldReadings)
}
