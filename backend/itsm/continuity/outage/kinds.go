// Package outage defines service outages and computes availability from them.
package outage

import (
	"cmp"
	"slices"
	"time"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// Kind is the record kind. Everything in an outage except its alert log is public, because it appears on the status page.
const Kind = "outage"

// Field names, in addition to those of the traits.
const (
	FieldServices   = "services"
	FieldExtent     = "extent"
	FieldExpected   = "expected_back"
	FieldNextUpdate = "next_update"
	FieldMessage    = "public_message"
)

// Extents of an outage.
const (
	Down        = "down"
	Impaired    = "impaired" // counts as available
	Maintenance = "maintenance"
)

var worstFirst = []string{Down, Maintenance, Impaired}

// Kinds returns the record kinds of this package.
func Kinds() []record.Kind {
	register := record.RuleRegister
	return []record.Kind{trait.Compose(record.Kind{
		Name: Kind, Label: "Outage", Prefix: "OUT", Shared: true, Title: trait.FieldTitle, Like: "ticket", Curated: true,
		Fields: []record.Definition{
			{Name: trait.FieldTitle, Label: "Title", Rule: register, Type: record.TypeText, Required: true, Searchable: true},
			{Name: FieldServices, Label: "Services", Rule: record.RuleSet, Type: record.TypeRef, Target: "service", Facet: true},
			{Name: FieldExtent, Label: "Extent", Rule: register, Type: record.TypeChoice, Facet: true, Choices: []record.Choice{
				{Key: Down, Label: "Unavailable"}, {Key: Impaired, Label: "Degraded"}, {Key: Maintenance, Label: "Maintenance"},
			}},
			{Name: FieldMessage, Label: "Public message", Rule: register, Type: record.TypeMarkdown, Searchable: true},
			{Name: trait.FieldStart, Label: "Start", Rule: register, Type: record.TypeInstant},
			{Name: FieldExpected, Label: "Expected recovery", Rule: register, Type: record.TypeInstant},
			{Name: FieldNextUpdate, Label: "Next update", Rule: register, Type: record.TypeInstant},
			{Name: trait.FieldEnd, Label: "End", Rule: register, Type: record.TypeInstant, Start: trait.FieldStart},
			{Name: trait.FieldAlertLog, Label: "Alert log", Rule: record.RuleList, Type: record.TypeEntry},
			identity.ForSites("Affected sites"),
		},
	}, trait.Numbered, trait.Linked)}
}

// Outage is a period in which a service is down, impaired or under maintenance.
type Outage struct {
	Extent   string
	From, To time.Time // To is zero while the outage is ongoing
	// Announced is true for maintenance that was recorded before it began.
	Announced bool
}

// FromRecord reads an outage record. Without a start time, the outage began when the record was created.
func FromRecord(state *record.State) Outage {
	created := state.Created.When().Time()
	o := Outage{
		Extent: cmp.Or(state.Shown(FieldExtent).AsText(), Down), From: cmp.Or(state.Time(trait.FieldStart), created),
		To: state.Time(trait.FieldEnd),
	}
	o.Announced = o.Extent == Maintenance && created.Before(o.From)
	return o
}

// HasEnd reports whether an outage's end is recorded, be it past or planned.
func HasEnd(state *record.State) bool { return !state.Time(trait.FieldEnd).IsZero() }

// clockSkew keeps a just-reported time from looking like the future on a device whose clock is slightly behind.
const clockSkew = time.Minute

// HasEnded reports whether the outage has ended by now. An end less than clockSkew in the future counts too, because clocks differ.
func (o Outage) HasEnded(now time.Time) bool {
	return !o.To.IsZero() && o.To.Before(now.Add(clockSkew))
}

// IsOngoing reports whether the outage has begun and not ended. A start or end less than clockSkew in the future counts as reached.
func (o Outage) IsOngoing(now time.Time) bool {
	return o.From.Before(now.Add(clockSkew)) && !o.HasEnded(now)
}

// ExtentAt returns the most severe extent among the ongoing outages, or "" if there are none.
func ExtentAt(outages []Outage, now time.Time) string {
	for _, extent := range worstFirst {
		if slices.ContainsFunc(outages, func(o Outage) bool { return o.Extent == extent && o.IsOngoing(now) }) {
			return extent
		}
	}
	return ""
}

// Absorb extends the outage to cover next if that has the same extent and began before this one ended. It reports whether it did.
func (o *Outage) Absorb(next Outage) bool {
	if next.Extent != o.Extent || !o.To.IsZero() && next.From.After(o.To) {
		return false
	}
	if !o.To.IsZero() && (next.To.IsZero() || next.To.After(o.To)) {
		o.To = next.To
	}
	return true
}
