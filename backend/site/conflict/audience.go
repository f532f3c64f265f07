package conflict

import (
	"cmp"
	"context"
	"slices"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/policy"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/sitemove"
	"holdfast/backend/engine/trait"
	"holdfast/backend/site/parked"
)

// conflictEscalation is how long a sync conflict stays with the people involved before it also goes to a team lead.
const conflictEscalation = 24 * time.Hour

// conflictParties holds what decides whom a sync conflict goes to.
type conflictParties struct {
	record *record.State   // nil if it is unknown
	people []record.ID     // the author of what is not in effect comes first
	edits  []record.EditID // the conflict arose when the last of them was decided
}

func partiesToField(v *Reviewer, conflict conflictedField) conflictParties {
	parties := conflictParties{record: conflict.state}
	for _, value := range slices.Backward(conflict.state.Fields[conflict.definition.Name].Values) {
		parties.people, parties.edits = append(parties.people, v.ResolveOrigin(value).Author), append(parties.edits, value.Edit)
	}
	return parties
}

func partiesToAction(v *Reviewer, records *desk.RecordCache, action parked.Action) conflictParties {
	first := action.Parts[0].Edit.ID
	state, _, err := subjectOf(v, action)
	records.Fail(err)
	parties := conflictParties{record: state, edits: []record.EditID{first}}
	for _, edit := range action.AllEdits() {
		parties.people = append(parties.people, edit.Author)
	}
	met, err := decisionMetBy(v, action)
	if records.Fail(err); met != nil {
		parties.people = append(parties.people, met.Author)
	}
	if state != nil && sitemove.MovedTo(state) != "" { // often only the person who moved it has both sites, and can apply the action
		parties.people = append(parties.people, state.Origin(sitemove.FieldMovedTo).Author)
	}
	return parties
}

// partiesToDoubleWork takes the newest claim's record, unless another is restricted: the lead must be able to read all of them.
func partiesToDoubleWork(records *desk.RecordCache, work *DoubleWork) (parties conflictParties) {
	for _, claim := range slices.Backward(work.Finding.Claims) {
		parties.people, parties.edits = append(parties.people, claim.Author), append(parties.edits, claim.Edit)
		for _, state := range []*record.State{records.Get(claim.Related), records.Get(claim.Record)} {
			if parties.record == nil || state != nil && state.RestrictedTo() != (record.ID{}) {
				parties.record = state
			}
		}
	}
	return parties
}

// conflictDelivery says whether and since when a conflict is the actor's to settle.
type conflictDelivery struct {
	IsDue, IsEscalated bool
	since              time.Time
}

// deliveryAt returns the delivery to the actor at now. The day until an escalation counts from the sync that revealed the conflict,
// however long its edits were offline.
func (p conflictParties) deliveryAt(v *Reviewer, records *desk.RecordCache, now time.Time) conflictDelivery {
	isInvolved := slices.Contains(p.people, v.Actor.Person)
	if !isInvolved && !p.escalatesTo(records, v.Actor.Person) {
		return conflictDelivery{}
	}
	var arose clock.Stamp // stays zero for edits that have left the log, which are old
	for _, id := range p.edits {
		at, err := v.Store.DecidedAt(id)
		records.Fail(err)
		if edit, isTentative := v.Store.PendingEdit(id); isTentative {
			at = edit.Time
		}
		arose = max(arose, at)
	}
	if isInvolved {
		return conflictDelivery{IsDue: true, since: arose.Time()}
	}
	due := arose.Time().Add(conflictEscalation)
	if now.Before(due) {
		v.Refresh.Set(due)
		return conflictDelivery{}
	}
	return conflictDelivery{IsDue: true, IsEscalated: true, since: due}
}

// escalatesTo reports whether a person leads the record's team, or else the author's team, or else is an administrator. A lead who is
// inactive or may not read the record is passed over.
func (p conflictParties) escalatesTo(records *desk.RecordCache, person record.ID) bool {
	type teamsOf record.ID
	state := cmp.Or(p.record, &record.State{})
	teams := desk.Memoise(records, teamsOf(p.people[0]), func() []*record.State { return records.TeamsOf(p.people[0]) })
	for _, team := range slices.Concat([]*record.State{records.Get(state.Ref(trait.FieldTeam)), records.Get(state.RestrictedTo())}, teams) {
		if team == nil || team.Archived {
			continue
		}
		lead := records.Get(team.Ref(identity.FieldLead))
		if lead != nil && identity.IsActive(lead) && identity.MayRead(records.Reader(), lead.ID, state) {
			return lead.ID == person
		}
	}
	may, err := records.Desk().Has(person, policy.RoleGrant)
	records.Fail(err)
	return may
}

// ConflictNotice tells a person of a sync conflict that is theirs to settle.
type ConflictNotice struct {
	Title     string    `json:"title" doc:"the title of the record"`
	At        time.Time `json:"at" doc:"when it went to the reader; notify only of a later one than before"`
	Escalated bool      `json:"escalated,omitempty" doc:"it has been open for a day, and has passed to the reader"`
}

// Newest returns the open conflict that went to the actor last, or nil. One sync can bring hundreds, and one notice is enough.
func Newest(ctx context.Context, v *Reviewer, now time.Time) (newest *ConflictNotice, err error) {
	fields, actions, err := Open(ctx, v)
	records := v.Desk.Records()
	add := func(p conflictParties) {
		if delivery := p.deliveryAt(v, records, now); delivery.IsDue && (newest == nil || delivery.since.After(newest.At)) {
			title := cmp.Or(p.record, &record.State{}).Text(trait.FieldTitle)
			newest = &ConflictNotice{title, delivery.since, delivery.IsEscalated}
		}
	}
	for _, field := range fields {
		add(partiesToField(v, field))
	}
	for _, action := range actions {
		add(partiesToAction(v, records, action))
	}
	doubleWork, findErr := FindDoubleWork(v)
	for i := range doubleWork {
		add(partiesToDoubleWork(records, &doubleWork[i]))
	}
	return newest, cmp.Or(err, findErr, records.Err())
}
