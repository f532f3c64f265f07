package service

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/fault"
	"holdfast/backend/desk"
	"holdfast/backend/engine/link"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/continuity/major"
	"holdfast/backend/itsm/continuity/outage"
	"holdfast/backend/itsm/ticket"
	ticketservice "holdfast/backend/itsm/ticket/service"
)

// ProposeMajor proposes an incident as a major one, or gives the proposal that there is.
func ProposeMajor(ctx context.Context, d *desk.Desk, actor desk.Actor, incident *record.State) (*record.State, error) {
	if known := d.Shelf().Naming(major.Kind, major.FieldIncident, incident.ID); len(known) > 0 {
		return known[0], nil
	}
	return d.Create(ctx, actor, desk.Creation{Kind: major.Kind, Site: incident.Space.Site(), Fields: map[string]record.Value{
		trait.FieldTitle: incident.Shown(trait.FieldTitle), major.FieldIncident: record.Ref(incident.ID),
	}})
}

// cascadeMajorFlag marks the ticket of a major incident that is accepted, so that it never closes by itself, and takes the mark off one that is demoted.
func cascadeMajorFlag(d *desk.Desk, actor desk.Actor, state *record.State, mutations []record.Mutation) ([]record.Draft, error) {
	to := desk.ValuesSetBy(mutations)[state.ID][trait.FieldStatus].AsText()
	if to == "" {
		return nil, nil
	}
	incident, err := d.Store().View(state.Shown(major.FieldIncident).AsRef())
	marked := to != major.Rejected
	if incident == nil || incident.Kind != ticket.Incident || d.PhaseOf(incident) == desk.PhaseMoved || incident.Shown(ticket.FieldMajor).AsFlag() == marked {
		return nil, err
	}
	return d.DraftsOf(actor, desk.Intent{Record: incident.ID, Mutations: []record.Mutation{incident.Setting(ticket.FieldMajor, record.Flag(marked))}})
}

// MajorUpdate is an update of a major incident, and where it goes.
type MajorUpdate struct {
	major.Update
	Callers bool      // to those of its incident and of all open parts of that
	Heading string    // of the outage that the first public update makes; "": its service. The ticket's title is not for the public
	Next    time.Time // when the status page promises the next one
}

// PostMajorUpdate writes an update to the callers and on the status page, as asked, and notes who was told: all of it or nothing. Faults: fault.Invalid, fault.Forbidden.
func PostMajorUpdate(ctx context.Context, d *desk.Desk, actor desk.Actor, state *record.State, telling MajorUpdate) error {
	const op = "desk.Tell"
	telling.Text, telling.Others = strings.TrimSpace(telling.Text), strings.TrimSpace(telling.Others)
	if telling.Text == "" || !telling.Callers && !telling.Public && telling.Others == "" {
		return fault.New(fault.Invalid, op, "Write down what people are told, and say who is.")
	}
	incident, err := d.Find(op, state.Shown(major.FieldIncident).AsRef())
	if err != nil {
		return err
	}
	var drafts []record.Draft
	if telling.Callers {
		if drafts, err = toCallers(d, actor, state, telling.Text); err != nil {
			return err
		}
		telling.Tickets = len(drafts)
	}
	if telling.Public {
		public, err := toStatusPage(d, actor, state, incident, &telling)
		if err != nil {
			return err
		}
		drafts = append(drafts, public...)
	}
	noted, err := d.DraftsOf(actor, desk.Intent{
		Record: state.ID, Action: "update", Mutations: []record.Mutation{{Op: record.OpAppend, Field: major.FieldUpdates, Value: telling.Value()}},
	})
	if err == nil {
		_, err = d.Store().Append(ctx, append(drafts, noted...)...)
	}
	return err
}

// MajorTickets gives the ticket of a major incident, followed by those that are part of either.
func MajorTickets(d *desk.Desk, state *record.State) ([]*record.State, error) {
	incident, err := d.Store().View(state.Shown(major.FieldIncident).AsRef())
	if incident == nil {
		return nil, err
	}
	reports, met := []*record.State{incident}, map[record.ID]bool{incident.ID: true}
	for _, whole := range []*record.State{incident, state} {
		parts, err := ticketservice.Parts(d, whole)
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

func toCallers(d *desk.Desk, actor desk.Actor, state *record.State, text string) (drafts []record.Draft, err error) {
	reports, err := MajorTickets(d, state)
	if err != nil {
		return nil, err
	}
	for _, one := range reports {
		if !d.IsActive(one) {
			continue
		}
		said, err := d.NewEntry(one, trait.FieldReplies, text)
		if err != nil {
			return nil, err
		}
		reply, err := d.DraftsOf(actor, desk.Intent{Record: one.ID, Action: "reply", Mutations: []record.Mutation{said}})
		if err != nil {
			return nil, err
		}
		drafts = append(drafts, reply...)
	}
	return drafts, nil
}

// toStatusPage writes an update on the outages of a major incident, of which the first update makes one. Once it is over, they end when it was.
func toStatusPage(d *desk.Desk, actor desk.Actor, state, incident *record.State, telling *MajorUpdate) (drafts []record.Draft, err error) {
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
		intent := desk.Intent{Record: one.ID, Action: "update"}
		for _, name := range slices.Sorted(maps.Keys(fields)) {
			if !over || name == outage.FieldMessage {
				intent.Mutations = append(intent.Mutations, one.Setting(name, fields[name]))
			}
		}
		told, err := d.DraftsOf(actor, intent)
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
	made, _, err := d.DraftOf(actor, desk.Creation{Kind: outage.Kind, Fields: fields, Elements: elements})
	if err != nil {
		return nil, err
	}
	return []record.Draft{made}, d.PermitLocally("desk.Tell", made)
}
