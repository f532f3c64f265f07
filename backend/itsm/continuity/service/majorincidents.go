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
	"holdfast/backend/engine/identity"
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

// majorRecords returns the major incidents that share their tasks with one.
func majorRecords(d *desk.Desk, state *record.State) ([]*record.State, error) {
	records := d.Records()
	return Declarations(records, state), records.Err()
}

// cascadeMajorStatus returns the edits of other records that follow from a major incident's change of status or sites.
func cascadeMajorStatus(d *desk.Desk, actor desk.Actor, state *record.State, edit *desk.Intent) ([]record.Draft, error) {
	flag, flagErr := cascadeMajorFlag(d, actor, state, edit.Mutations)
	shared, sharedErr := cascadeToPrimary(d, actor, state, edit.Mutations)
	resumed, err := resumeOutages(d, actor, state, edit)
	moved, sitesErr := cascadeSites(d, actor, state, edit.Mutations)
	return slices.Concat(flag, shared, resumed, moved), cmp.Or(flagErr, sharedErr, err, sitesErr)
}

// cascadeSites passes a change of a major incident's sites on to its outages that have not ended.
func cascadeSites(d *desk.Desk, actor desk.Actor, state *record.State, mutations []record.Mutation) (drafts []record.Draft, err error) {
	changes := slices.DeleteFunc(slices.Clone(mutations), func(m record.Mutation) bool { return m.Field != identity.FieldForSites })
	if len(changes) == 0 {
		return nil, nil
	}
	for _, related := range d.Records().Linked(outage.Kind, state) {
		intent := desk.Intent{Record: related.ID}
		for _, change := range changes {
			m := record.Mutation{Op: change.Op, Record: related.ID, Field: change.Field, Value: change.Value}
			if slices.Contains(related.Refs(m.Field), m.Value.AsRef()) == (m.Op == record.OpRemove) {
				related.FillSeen(&m)
				intent.Mutations = append(intent.Mutations, m)
			}
		}
		if len(intent.Mutations) == 0 || outage.FromRecord(related).HasEnded(d.Now()) {
			continue
		}
		edits, err := d.EditDrafts(actor, intent)
		if err != nil {
			return nil, err
		}
		drafts = append(drafts, edits...)
	}
	return drafts, nil
}

func isRejected(state *record.State) bool { return state.Text(trait.FieldStatus) == major.Rejected }

// cascadeMajorFlag returns the edit that follows from a major incident's change of status. It sets the major flag on its ticket, so
// that the ticket never closes automatically, or clears it if the last proposal is rejected.
func cascadeMajorFlag(d *desk.Desk, actor desk.Actor, state *record.State, mutations []record.Mutation) ([]record.Draft, error) {
	to := desk.ValuesSetBy(mutations)[state.ID][trait.FieldStatus].AsText()
	if to == "" {
		return nil, nil
	}
	incident, err := d.Store().View(state.Shown(major.FieldIncident).AsRef())
	proposals := d.Records().Referring(major.Kind, major.FieldIncident, state.Ref(major.FieldIncident))
	marked := to != major.Rejected || slices.ContainsFunc(proposals, func(other *record.State) bool {
		return other.ID != state.ID && !isRejected(other) && other.Text(trait.FieldStatus) != major.Candidate
	})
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

// postMajorUpdate sends an update to the requesters and the status page, as requested, and records who was informed, all in one batch.
// It fails with fault.Invalid or fault.Forbidden.
func postMajorUpdate(ctx context.Context, d *desk.Desk, actor desk.Actor, state *record.State, update MajorUpdate) error {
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

// MajorTickets returns the ticket of a major incident, the child tickets of both, and then those of the other declarations.
func MajorTickets(d *desk.Desk, state *record.State) (tickets []*record.State, err error) {
	records, seen := d.Records(), map[record.ID]bool{}
	own := declarationOf(records, state)
	for _, member := range slices.Insert(own.group(), 0, own) {
		if member.ticket.ID == member.ID || !own.isLinkedWith(member) { // only a link shows that its requesters are affected
			continue
		}
		for _, parent := range []*record.State{member.ticket, member.State} {
			children, err := ticketservice.ChildrenOf(d, parent)
			records.Fail(err)
			for _, related := range slices.Insert(children, 0, member.ticket) {
				if !seen[related.ID] {
					seen[related.ID] = true
					tickets = append(tickets, related)
				}
			}
		}
	}
	return tickets, records.Err()
}

// requesterReplies returns the unsaved edits that add text as a reply to each active ticket of a major incident. It skips tickets that the
// actor may not read and, if the major incident is restricted, those that are not restricted to the same team.
func requesterReplies(d *desk.Desk, actor desk.Actor, state *record.State, text string) (drafts []record.Draft, err error) {
	tickets, err := MajorTickets(d, state)
	if err != nil {
		return nil, err
	}
	isProgressReport := overSince(d.Records(), state).IsZero()
	for _, related := range d.CascadeTargets(actor.Person, state, tickets) {
		if !d.IsActive(related) {
			continue
		}
		entry, err := d.NewEntry(related, trait.FieldReplies, text)
		if err != nil {
			return nil, err
		}
		if isProgressReport {
			entry.Base = record.Ref(state.ID) // for isOutdatedReply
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
	records := d.Records()
	resolved := overSince(records, state)
	if !resolved.IsZero() {
		fields[trait.FieldEnd] = record.Instant(clock.At(resolved))
	}
	known := MajorOutages(records, state)
	var informed []*record.State
	for _, related := range known {
		over := len(related.Shown(trait.FieldEnd)) > 0
		if over && resolved.IsZero() {
			continue
		}
		intent := desk.Intent{Record: related.ID, Action: outage.ActionUpdate}
		names := slices.Sorted(maps.Keys(fields))
		switch isRepeat := containsRecord(informed, related); {
		case isRepeat && (over || resolved.IsZero()):
			continue
		case isRepeat:
			intent.Action, names = outage.ActionAlign, []string{trait.FieldEnd}
		case over:
			names = []string{outage.FieldMessage}
		}
		informed = append(informed, CombinedOutage(records, related).Records...)
		for _, name := range names {
			intent.Mutations = append(intent.Mutations, related.SetMutation(name, fields[name]))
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
	elements := map[string][]record.Value{record.FieldLinks: {record.Link{As: link.RelatesTo, To: state.ID}.Value()}}
	elements[identity.FieldForSites] = desk.ValuesIn(state, identity.FieldForSites)
	start := incident.Created.When()
	for _, member := range declarationOf(records, state).group() {
		if member.isWithdrawn && member.ID != state.ID {
			continue
		}
		start = min(start, member.ticket.Created.When())
		service := member.ticket.Shown(trait.FieldService)
		if len(service) > 0 && !slices.ContainsFunc(elements[outage.FieldServices], service.Equal) {
			elements[outage.FieldServices] = append(elements[outage.FieldServices], service)
		}
	}
	if len(known) == 0 { // a recurrence starts now instead
		fields[trait.FieldStart] = record.Instant(start)
	}
	draft, _, err := d.CreationDraft(actor, desk.Creation{Kind: outage.Kind, Fields: fields, Elements: elements})
	if err != nil {
		return nil, err
	}
	return []record.Draft{draft}, d.CheckLocally("desk.Tell", draft)
}
