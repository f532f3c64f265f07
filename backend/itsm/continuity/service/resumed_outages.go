package service

import (
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/link"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/continuity/major"
	"holdfast/backend/itsm/continuity/outage"
)

// prematureEnd is how soon after its end the resumption of an outage shows that the service was never back.
const prematureEnd = time.Hour

// resumeOutages returns the edits that put a reopened major incident's outages back on the status page. One that has only just ended
// continues without a gap. Otherwise the service worked in between, and a copy of the outage begins now.
func resumeOutages(d *desk.Desk, actor desk.Actor, state *record.State, edit *desk.Intent) (drafts []record.Draft, err error) {
	to := desk.ValuesOf(state.ID, edit.Mutations)[trait.FieldStatus].AsText()
	if to != major.Active || state.Text(trait.FieldStatus) != major.Resolved {
		return nil, nil
	}
	records, now := d.Records(), d.Now()
	var last time.Time
	outages := MajorOutages(records, state)
	for _, known := range outages {
		if !outage.FromRecord(known).HasEnded(now) {
			return nil, nil
		}
		last = clock.Later(last, known.Time(trait.FieldEnd))
	}
	for _, ended := range outages {
		if !ended.Time(trait.FieldEnd).Equal(last) {
			continue
		}
		draft := record.Draft{
			Space: ended.Space, Author: actor.Person, Action: "edit",
			Mutations: []record.Mutation{ended.SetMutation(trait.FieldEnd, nil), ended.SetMutation(outage.FieldMessage, nil)},
		}
		if now.Sub(last) > prematureEnd && edit.Action != desk.ActionUndo {
			if draft, _, err = d.CreationDraft(actor, recurrenceOf(ended, state, now)); err != nil {
				return nil, err
			}
		}
		if d.CheckLocally("desk.Change", draft) == nil {
			drafts = append(drafts, draft)
		}
	}
	return drafts, records.Err()
}

// recurrenceOf returns the outage that repeats an ended one of a major incident.
func recurrenceOf(ended, cause *record.State, start time.Time) desk.Creation {
	return desk.Creation{
		Kind: outage.Kind,
		Fields: map[string]record.Value{
			trait.FieldTitle: ended.Shown(trait.FieldTitle), outage.FieldExtent: ended.Shown(outage.FieldExtent),
			trait.FieldStart: record.Instant(clock.At(start)),
		},
		Elements: map[string][]record.Value{
			outage.FieldServices:   desk.ValuesIn(ended, outage.FieldServices),
			identity.FieldForSites: desk.ValuesIn(ended, identity.FieldForSites),
			record.FieldLinks:      {record.Link{As: link.RelatesTo, To: cause.ID}.Value()},
		},
	}
}
