package desk

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/fault"
	"holdfast/backend/engine/link"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/continuity/major"
	"holdfast/backend/itsm/continuity/outage"
	"holdfast/backend/itsm/ticket"
)

// ProposeMajor proposes an incident as a major one, or gives the proposal that there is.
func (d *Desk) ProposeMajor(ctx context.Context, actor Actor, incident *record.State) (*record.State, error) {
	if known := d.Shelf().Naming(major.Kind, major.FieldIncident, incident.ID); len(known) > 0 {
		return known[0], nil
	}
	return d.Create(ctx, actor, Creation{Kind: major.Kind, Site: incident.Space.Site(), Fields: map[string]record.Value{
		trait.FieldTitle: incident.Shown(trait.FieldTitle), major.FieldIncident: record.Ref(incident.ID),
	}})
}

// afterMajorStep marks the ticket of a major incident that is accepted, so that it never closes by itself, and takes the mark off one that is demoted.
func (d *Desk) afterMajorStep(actor Actor, state *record.State, to string) ([]record.Draft, error) {
	incident, err := d.store.View(state.Shown(major.FieldIncident).AsRef())
	marked := to != major.Rejected
	if incident == nil || incident.Kind != ticket.Incident || d.PhaseOf(incident) == PhaseMoved || incident.Shown(ticket.FieldMajor).AsFlag() == marked {
		return nil, err
	}
	return d.draftsOf(actor, Intent{Record: incident.ID, Mutations: []record.Mutation{incident.Setting(ticket.FieldMajor, record.Flag(marked))}})
}

// Telling is an update of a major incident, and where it goes.
type Telling struct {
	major.Update
	Callers bool      // to those of its incident and of all open parts of that
	Heading string    // of the outage that the first public update makes; "": its service. The ticket's title is not for the public
	Next    time.Time // when the status page promises the next one
}

// Tell writes an update to the callers and on the status page, as asked, and notes who was told: all of it or nothing. Faults: fault.Invalid, fault.Forbidden.
func (d *Desk) Tell(ctx context.Context, actor Actor, state *record.State, telling Telling) error {
	const op = "desk.Tell"
	telling.Text, telling.Others = strings.TrimSpace(telling.Text), strings.TrimSpace(telling.Others)
	if telling.Text == "" || !telling.Callers && !telling.Public && telling.Others == "" {
		return fault.New(fault.Invalid, op, "Write down what people are told, and say who is.")
	}
	incident, err := d.find(op, state.Shown(major.FieldIncident).AsRef())
	if err != nil {
		return err
	}
	var drafts []record.Draft
	if telling.Callers {
		if drafts, err = d.toCallers(actor, state, telling.Text); err != nil {
			return err
		}
		telling.Tickets = len(drafts)
	}
	if telling.Public {
		public, err := d.toStatusPage(actor, state, incident, &telling)
		if err != nil {
			return err
		}
		drafts = append(drafts, public...)
	}
	noted, err := d.draftsOf(actor, Intent{
		Record: state.ID, Action: "update", Mutations: []record.Mutation{{Op: record.OpAppend, Field: major.FieldUpdates, Value: telling.Value()}},
	})
	if err == nil {
		_, err = d.store.Append(ctx, append(drafts, noted...)...)
	}
	return err
}

// Reports gives the ticket of a major incident, followed by those that are part of either.
func (d *Desk) Reports(state *record.State) ([]*record.State, error) {
	incident, err := d.store.View(state.Shown(major.FieldIncident).AsRef())
	if incident == nil {
		return nil, err
	}
	reports, met := []*record.State{incident}, map[record.ID]bool{incident.ID: true}
	for _, whole := range []*record.State{incident, state} {
		parts, err := d.Parts(whole)
		if err != nil {
			return nil, err
		}
		for _, part := range parts {
			if !met[part.ID] {
				met[part.ID] = true
				reports = append(reports, part)
			}
		}
	}
	return reports, nil
}

func (d *Desk) toCallers(actor Actor, state *record.State, text string) (drafts []record.Draft, err error) {
	reports, err := d.Reports(state)
	if err != nil {
		return nil, err
	}
	for _, one := range reports {
		if !d.underWay(one) {
			continue
		}
		said, err := d.saying(one, trait.FieldReplies, text)
		if err != nil {
			return nil, err
		}
		reply, err := d.draftsOf(actor, Intent{Record: one.ID, Action: "reply", Mutations: []record.Mutation{said}})
		if err != nil {
			return nil, err
		}
		drafts = append(drafts, reply...)
	}
	return drafts, nil
}

// toStatusPage writes an update on the outages of a major incident, of which the first update makes one. Once it is over, they end when it was.
func (d *Desk) toStatusPage(actor Actor, state, incident *record.State, telling *Telling) (drafts []record.Draft, err error) {
	fields := map[string]record.Value{outage.FieldMessage: record.Text(telling.Text), outage.FieldNextUpdate: record.Instant(clock.At(telling.Next))}
	resolved := major.OverSince(state)
	if !resolved.IsZero() {
		fields[trait.FieldEnd] = record.Instant(clock.At(resolved))
	}
	shelf := d.Shelf()
	known := shelf.Linked(outage.Kind, state)
	for _, one := range known {
		over := len(one.Shown(trait.FieldEnd)) > 0
		if over && resolved.IsZero() {
			continue
		}
		intent := Intent{Record: one.ID, Action: "update"}
		for _, name := range slices.Sorted(maps.Keys(fields)) {
			if !over || name == outage.FieldMessage {
				intent.Mutations = append(intent.Mutations, one.Setting(name, fields[name]))
			}
		}
		told, err := d.draftsOf(actor, intent)
		if err != nil {
			return nil, err
		}
		drafts = append(drafts, told...)
	}
	if len(drafts) > 0 || shelf.Err() != nil {
		return drafts, shelf.Err()
	}
	heading := cmp.Or(strings.TrimSpace(telling.Heading), d.NameOf(incident.Shown(trait.FieldService).AsRef()))
	if heading == "" {
		return nil, fault.New(fault.Invalid, "desk.Tell", "Its ticket names no service. Give it a heading for the status page.")
	}
	fields[trait.FieldTitle], fields[outage.FieldExtent] = record.Text(heading), record.Text(outage.Down)
	if len(known) == 0 { // a relapse begins now
		fields[trait.FieldStart] = record.Instant(incident.Created.When())
	}
	elements := map[string][]record.Value{record.FieldLinks: {record.Link{As: link.RelatesTo, To: state.ID}.Value()}}
	if service := incident.Shown(trait.FieldService); len(service) > 0 {
		elements[outage.FieldServices] = []record.Value{service}
	}
	made, _, err := d.DraftOf(actor, Creation{Kind: outage.Kind, Fields: fields, Elements: elements})
	if err != nil {
		return nil, err
	}
	return []record.Draft{made}, d.permitLocally("desk.Tell", made)
}
