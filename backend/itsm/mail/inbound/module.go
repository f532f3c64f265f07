// Package inbound decides what a received mail or a mail file becomes: a ticket, a reply, a note, a rating or an entry of the spam list.
package inbound

import (
	"holdfast/backend/desk"
	"holdfast/backend/desk/restriction"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/connection"
	"holdfast/backend/itsm/mail/mailmodel"
)

// Module returns what the mail area adds to the desk.
func Module() desk.Module {
	return desk.Module{
		Kinds: mailmodel.Kinds(),
		Rules: map[string]desk.KindRules{mailmodel.KindMail: {Permission: spamPermission}},
		Guards: []desk.Guard{
			{Stage: desk.Authorisation, Check: guardReusedID}, {Stage: desk.ProtectedFacts, Check: guardMail},
			{Stage: desk.EachMutation, Check: guardSpam}, {Stage: desk.EachMutation, Check: guardMailboxAlias},
		},
		Jobs: []desk.Job{mailboxTeamJob()},
		IsRedundant: func(d *desk.Desk, r record.Reader, e *record.Edit) (bool, error) {
			if overtaken, err := followsRelease(r, e); overtaken || err != nil {
				return overtaken, err
			}
			return repeatsMail(d, r, e)
		},
	}
}

// mailboxTeamJob marks a team as confidential as soon as a mailbox restricts its tickets to it, so that nobody can join the team unchecked
// before the first mail arrives.
func mailboxTeamJob() desk.Job {
	restricts := func(_ *desk.Desk, state *record.State) bool {
		return state.Kind == connection.KindMailbox && state.Ref(mailmodel.FieldRestrictTo) != record.ID{}
	}
	return desk.Job{MayHaveWork: restricts, Propose: func(c *desk.JobContext) ([]record.Draft, error) {
		if !restricts(c.Desk, c.State) {
			return nil, nil
		}
		return restriction.ConfidentialTeamEdits(c.Reader, c.State.Ref(mailmodel.FieldRestrictTo))
	}}
}
