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
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/link"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/continuity/major"
	"holdfast/backend/itsm/continuity/outage"
	"holdfast/backend/itsm/ticket"
	ticketservice "holdfast/backend/itsm/ticket/service"
)

// ProposeMajor creates and returns the record that proposes an incident as a major incident, or returns the existing one.
func ProposeMajor(ctx context.Context, d *desk.Desk, actor desk.Actor, incident *record.State) (*record.State, error) {
	if known := d.Records().Referring(major.Kind, major.FieldIncident, incident.ID); len(known) > 0 {
		return known[0], nil
	}
	return d.Create(ctx, actor, desk.Creation{Kind: major.Kind, Site: incident.Space.Site(), Fields: map[string]record.Value{
		trait.FieldTitle: incident.Shown(trait.FieldTitle), major.FieldIncident: record.Ref(incident.ID),
	}})
}

// cascadeMajorFlag returns the edit that follows from a major incident's change of status. It sets the major flag on its ticket, so
// that the ticket never closes automatically, or clears it if the proposal is rejected.
func cascadeMajorFlag(d *desk.Desk, actor desk.Actor, state *record.State, mutations []record.Mutation) ([]record.Draft, error) {
	to := desk.ValuesSetBy(mutations)[state.ID][trait.FieldStatus].AsText()
	if to == "" {
		return nil, nil
	}
	incident, err := d.Store().View(state.Shown(major.FieldIncident).AsRef())
	marked := to != major.Rejected
	if incident == nil || incident.Kind != ticket.Incident || d.PhaseOf(incident) == desk.PhaseMoved ||
		incident.Shown(ticket.FieldMajor).AsFlag() == marked {
		return nil, err
	}
	return d.EditDrafts(actor, desk.Intent{
		Record: incident.ID, Mutations: []record.Mutation{incident.SetMutation(ticket.FieldMajor, record.Flag(marked))},
	})
}

// MajorUpdate is a status update of a major incident, with its audience.
type MajorUpdate struct {
	major.Update
	ToRequesters bool // send it to the requesters of the incident and of its open child tickets
	// of the outage that the first public update creates; "" means the service's name, because the ticket's title is not public
	Heading string
	Next    time.Time // when the status page says that the next update is due
}

// PostMajorUpdate sends an update to the requesters and the status page, as requested, and records who was informed, all in one batch.
// It fails with fault.Invalid or fault.Forbidden.
func PostMajorUpdate(ctx context.Context, d *desk.Desk, actor desk.Actor, state *record.State, update MajorUpdate) error {
	const op = "desk.Tell"
	update.Text, update.Others = strings.TrimSpace(update.Text), strings.TrimSpace(update.Others)
	if update.Text == "" || !update.ToRequesters && !update.Public && update.Others == "" {
		return fault.New(
			fault.Invalid, op, i18n.T("continuity.incompleteUpdate", "Enter the text of the update and choose its recipients."),
		)
	}
	incident, err := d.Find(op, state.Shown(major.FieldIncident).AsRef())
	if err != nil {
		return err
	}
	var drafts []record.Draft
	if update.ToRequesters {
		if drafts, err = requesterReplies(d, actor, state, update.Text); err != nil {
			return err
		}
		update.Tickets = len(drafts)
	}
	if update.Public {
		public, err := statusPageDrafts(d, actor, state, incident, &update)
		if err != nil {
			return err
		}
		drafts = append(drafts, public...)
	}
	noted, err := d.EditDrafts(actor, desk.Intent{
		Record: state.ID, Action: "update",
		Mutations: []record.Mutation{{Op: record.OpAppend, Field: major.FieldUpdates, Value: update.Value()}},
	})
	if err == nil {
		_, err = d.Store().Append(ctx, append(drafts, noted...)...)
	}
	return err
}

// MajorTickets returns the ticket of a major incident, followed by the child tickets of that ticket and of the major incident.
func MajorTickets(d *desk.Desk, state *record.State) ([]*record.State, error) {
	incident, err := d.Store().View(state.Shown(major.FieldIncident).AsRef())
	if incident == nil {
		return nil, err
	}
	tickets, seen := []*record.State{incident}, map[record.ID]bool{incident.ID: true}
	for _, parent := range []*record.State{incident, state} {
		children, err := ticketservice.ChildTickets(d, parent)
		if err != nil {
			return nil, err
		}
		for _, child := range children {
			if !seen[child.ID] {
				seen[child.ID] = true
				tickets = append(tickets, child)
			}
		}
	}
	return tickets, nil
}

// requesterReplies returns the unsaved edits that add text as a reply to each active ticket of a major incident. It skips tickets that the
// actor may not read and, if the major incident is restricted, those that are not restricted to the same team.
func requesterReplies(d *desk.Desk, actor desk.Actor, state *record.State, text string) (drafts []record.Draft, err error) {
	tickets, err := MajorTickets(d, state)
	if err != nil {
		return nil, err
	}
	for _, related := range d.Restrictions().CascadeTargets(actor.Person, state, tickets) {
		if !d.IsActive(related) {
			continue
		}
		entry, err := d.NewEntry(related, trait.FieldReplies, text)
		if err != nil {
			return nil, err
		}
		reply, err := d.EditDrafts(actor, desk.Intent{Record: related.ID, Action: "reply", Mutations: []record.Mutation{entry}})
		if err != nil {
			return nil, err
		}
		drafts = append(drafts, reply...)
	}
	return drafts, nil
}

// statusPageDrafts returns the edits that publish an update on the outages of the major incident state, whose ticket is incident. Once it
// is over, ongoing outages also get its end time. If there is no outage to update, as on the first update or after a recurrence, the edit
// creates one. That fails with fault.Invalid if the update has no heading and the ticket names no service.
func statusPageDrafts(
	d *desk.Desk, actor desk.Actor, state, incident *record.State, update *MajorUpdate,
) (drafts []record.Draft, err error) {
	fields := map[string]record.Value{
		outage.FieldMessage: record.Text(update.Text), outage.FieldNextUpdate: record.Instant(clock.At(update.Next)),
	}
	resolved := major.InactiveSince(state)
	if !resolved.IsZero() {
		fields[trait.FieldEnd] = record.Instant(clock.At(resolved))
	}
	records := d.Records()
	known := records.Linked(outage.Kind, state)
	for _, related := range known {
		over := len(related.Shown(trait.FieldEnd)) > 0
		if over && resolved.IsZero() {
			continue
		}
		intent := desk.Intent{Record: related.ID, Action: outage.ActionUpdate}
		for _, name := range slices.Sorted(maps.Keys(fields)) {
			if !over || name == outage.FieldMessage {
				intent.Mutations = append(intent.Mutations, related.SetMutation(name, fields[name]))
			}
		}
		edits, err := d.EditDrafts(actor, intent)
		if err != nil {
			return nil, err
		}
		drafts = append(drafts, edits...)
	}
	if len(drafts) > 0 || records.Err() != nil {
		return drafts, records.Err()
	}
	heading := cmp.Or(strings.TrimSpace(update.Heading), d.NameOf(incident.Shown(trait.FieldService).AsRef()))
	if heading == "" {
		return nil, fault.New(
			fault.Invalid, "desk.Tell",
			i18n.T("continuity.headingRequired", "The incident has no service. Enter a heading for the status page."),
		)
	}
	fields[trait.FieldTitle], fields[outage.FieldExtent] = record.Text(heading), record.Text(outage.Down)
	if len(known) == 0 { // a recurrence starts now instead
		fields[trait.FieldStart] = record.Instant(incident.Created.When())
	}
	elements := map[string][]record.Value{record.FieldLinks: {record.Link{As: link.RelatesTo, To: state.ID}.Value()}}
	if service := incident.Shown(trait.FieldService); len(service) > 0 {
		elements[outage.FieldServices] = []record.Value{service}
	}
	draft, _, err := d.CreationDraft(actor, desk.Creation{Kind: outage.Kind, Fields: fields, Elements: elements})
	if err != nil {
		return nil, err
	}
	return []record.Draft{draft}, d.CheckLocally("desk.Tell", draft)
}
