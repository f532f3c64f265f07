package approvals

import (
	"slices"
	"strings"

	"github.com/google/uuid"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/format/markdown"
	"holdfast/backend/service/approval"
)

// actionReportApprovers is the action of the system edit that tells a team that an approval waits for people outside it.
const actionReportApprovers = "report_approvers"

// outsideApproversJob returns the job that reports an approval which cannot be decided, because its approvers may not read the record.
// They are not replaced, or anybody could avoid an approver by restricting a record to their own team.
func outsideApproversJob() desk.Job {
	return desk.Job{
		MayHaveWork: func(_ *desk.Desk, state *record.State) bool {
			team := state.RestrictedTo()
			return team != record.ID{} && team != desk.HoldingTeam && len(state.Fields[trait.FieldDeciders].Elements) > 0
		},
		Propose: func(c *desk.JobContext) ([]record.Draft, error) {
			return reportOutsiders(c.Desk, c.Reader, c.State), nil
		},
	}
}

// blockingOutsiders returns the approvers of a round who may not read the record, have no deputy who may, and without whom their group
// cannot approve.
func blockingOutsiders(r record.Reader, state *record.State, round *approval.Round) (blocking []record.ID) {
	result := approval.Tally(round, approval.VotesOn(state))
	pending := result.PendingSeats()
	mayRead := func(person record.ID) bool { return identity.MayRead(r, person, state) }
	for _, group := range result.Groups {
		var outsiders []record.ID
		for _, seat := range group.Seats {
			if slices.Contains(pending, seat) && !mayRead(seat) && !slices.ContainsFunc(deputiesOf(r, state, seat), mayRead) {
				outsiders = append(outsiders, seat)
			}
		}
		if !group.Advisory && len(group.Seats)-group.No-len(outsiders) < group.Needed {
			blocking = append(blocking, slices.DeleteFunc(outsiders, func(id record.ID) bool { return slices.Contains(blocking, id) })...)
		}
	}
	return blocking
}

// reportOutsiders returns the system edit that notes on a restricted record which outsiders its approval waits for, once for each round.
// The note mentions the assignee or owner and the team's lead, or the whole team if none of those is a member.
func reportOutsiders(d *desk.Desk, r record.Reader, state *record.State) []record.Draft {
	team := state.RestrictedTo()
	if team == (record.ID{}) || state.IsInTransit() || !d.Kinds().Has(state.Kind, trait.HasComments) {
		return nil
	}
	round := PendingRound(d, r, state)
	if round == nil {
		return nil
	}
	var names []string
	for _, person := range blockingOutsiders(r, state, round) {
		names = append(names, d.NameOf(person))
	}
	teamRecord, err := r.Committed(team)
	if len(names) == 0 || err != nil || teamRecord == nil {
		return nil
	}
	responsible := slices.DeleteFunc(
		[]record.ID{state.Ref(trait.FieldAssignee), state.Ref(trait.FieldOwner), teamRecord.Ref(identity.FieldLead)},
		func(person record.ID) bool { return !identity.IsMember(r, person, team) },
	)
	if len(responsible) == 0 {
		responsible = d.ActiveMembers(r, team)
	}
	text := d.Locale().Text(i18n.T(
		"desk.approversOutsideTeam",
		"The approval is waiting for people who cannot read this restricted record: {{.names}}. "+
			"Add them to the team, reassign the approval to a member, or lift the restriction.",
		"names", strings.Join(names, ", "),
	))
	note := desk.SystemNote(state.ID, uuid.NewSHA1(round.ID, []byte(actionReportApprovers)), markdown.Escape(text), responsible...)
	if desk.HasAllEntries(state, note[:1]) {
		return nil
	}
	return []record.Draft{desk.SystemDraft(state.Space, actionReportApprovers, note)}
}
