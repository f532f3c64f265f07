package sample

import (
	"errors"

	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/ticket"
)

// lateEditTag marks the ticket of the busy day that a colleague has resolved.
const lateEditTag = "scanner"

// LateEdit returns the edit of a user who put a ticket on hold while offline, not knowing that a colleague had resolved it. The leader
// parks it, which gives the sample a conflict to settle.
func LateEdit(d *desk.Desk, actor desk.Actor, language string) (record.Draft, error) {
	found := d.Records().Find(ticket.Incident, map[string][]string{trait.FieldTags: {lateEditTag}})
	if len(found) == 0 {
		return record.Draft{}, errors.New("the sample has no ticket with the tag " + lateEditTag)
	}
	reason := "Waiting for the replacement cradle"
	if language == "de" {
		reason = "Warten auf die Ersatz-Ladeschale"
	}
	return record.Draft{Space: found[0].Space, Author: actor.Person, Action: "transition", Mutations: []record.Mutation{{
		Op: record.OpTransition, Record: found[0].ID, Field: trait.FieldStatus, From: "in_progress", Value: record.Text("on_hold"),
		With: []record.Pair{{Field: trait.FieldHoldReason, Value: record.Text(reason)}},
	}}}, nil
}
