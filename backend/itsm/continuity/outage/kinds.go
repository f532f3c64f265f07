// Package outage defines the times in which services do not work, and the availability that follows from them.
package outage

import (
	"cmp"
	"slices"
	"time"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// Kind is the name of the kind. All that an outage says is meant for everybody: it stands on the status page.
const Kind = "outage"

// Names of its fields beside those of its traits.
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
	Impaired    = "impaired" // it counts as available
	Maintenance = "maintenance"
)

// Kinds gives the definitions of this area.
func Kinds() []record.Kind {
	register := record.RuleRegister
	return []record.Kind{trait.Compose(record.Kind{
		Name: Kind, Label: "Outage", Prefix: "OUT", Shared: true, Title: trait.FieldTitle, Like: "ticket", Curated: true,
		Fields: []record.Definition{
			{Name: trait.FieldTitle, Label: "Title", Rule: register, Type: record.TypeText, Required: true, Searchable: true},
			{Name: FieldServices, Label: "Services", Rule: record.RuleSet, Type: record.TypeRef, Target: "service", Facet: true},
			{Name: FieldExtent, Label: "Extent", Rule: register, Type: record.TypeChoice, Facet: true, Choices: []record.Choice{
				{Key: Down, Label: "Does not work"}, {Key: Impaired, Label: "Works in part"}, {Key: Maintenance, Label: "Maintenance"},
			}},
			{Name: FieldMessage, Label: "What people are told", Rule: register, Type: record.TypeMarkdown, Searchable: true},
			{Name: trait.FieldStart, Label: "Start", Rule: register, Type: record.TypeInstant},
			{Name: FieldExpected, Label: "Expected back", Rule: register, Type: record.TypeInstant},
			{Name: FieldNextUpdate, Label: "Next update", Rule: register, Type: record.TypeInstant},
			{Name: trait.FieldEnd, Label: "End", Rule: register, Type: record.TypeInstant},
		},
	}, trait.Numbered, trait.Linked)}
}

// Outage is one such time.
type Outage struct {
	Extent   string
	From, To time.Time // To is zero while it lasts
	// Announced says of maintenance that it was written down before it began.
	Announced bool
}

// Of reads the record of an outage. One without a start began when it was written down.
func Of(state *record.State) Outage {
	written := state.Created.When().Time()
	o := Outage{Extent: cmp.Or(state.Shown(FieldExtent).AsText(), Down), From: cmp.Or(state.Time(trait.FieldStart), written), To: state.Time(trait.FieldEnd)}
	o.Announced = o.Extent == Maintenance && written.Before(o.From)
	return o
}

// leeway keeps what somebody has just reported from looking like the future to a laptop whose clock is a little behind.
const leeway = time.Minute

// Over reports whether it has ended by an instant.
func (o Outage) Over(now time.Time) bool { return !o.To.IsZero() && o.To.Before(now.Add(leeway)) }

// Lasts reports whether it has begun and is not over.
func (o Outage) Lasts(now time.Time) bool { return o.From.Before(now.Add(leeway)) && !o.Over(now) }

// ExtentAt gives the gravest extent among the outages that last at an instant; "": none does.
func ExtentAt(outages []Outage, now time.Time) string {
	for _, extent := range []string{Down, Maintenance, Impaired} {
		if slices.ContainsFunc(outages, func(o Outage) bool { return o.Extent == extent && o.Lasts(now) }) {
			return extent
		}
	}
	return ""
}

// Absorb has an outage last as long as another of its extent that began within it, and reports whether that was so.
func (o *Outage) Absorb(next Outage) bool {
	if next.Extent != o.Extent || !o.To.IsZero() && next.From.After(o.To) {
		return false
	}
	if !o.To.IsZero() && (next.To.IsZero() || next.To.After(o.To)) {
		o.To = next.To
	}
	return true
}
