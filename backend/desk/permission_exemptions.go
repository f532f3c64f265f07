package desk

import (
	"slices"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/policy"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// IsVoteOf reports whether an edit is a person's vote and nothing else, apart from settling an earlier attempt.
func IsVoteOf(e *record.Edit, person record.ID) bool {
	return e.Author == person && len(e.Mutations) > 0 && isPartOfVote(&e.Mutations[0]) &&
		!slices.ContainsFunc(e.Mutations, func(m record.Mutation) bool { return !isPartOfVote(&m) && m.Op != record.OpSettle })
}

// settlesOwnVotes reports whether a mutation only settles parked votes of its author. Like voting, that needs no permission.
func (d *Desk) settlesOwnVotes(author record.ID, m *record.Mutation) bool {
	if m.Op != record.OpSettle || m.Field != "" || len(m.Seen) == 0 || len(m.With)+len(m.Value) > 0 || d.spaces == nil {
		return false
	}
	return !slices.ContainsFunc(m.Seen, func(id record.EditID) bool {
		parked, _ := d.spaces.Edit(id) // without it, the permission is needed
		return parked == nil || !IsVoteOf(parked, author) || parked.Mutations[0].Record != m.Record
	})
}

// ReasonTeamReviews marks a notice to somebody whose edit was parked in a space that they cannot read. The notice is a
// parked edit without the record's content, so that it is listed and dismissed like their other edits that were not applied.
const ReasonTeamReviews = "team_reviews"

// dismissesOwnNotice reports whether a mutation only dismisses its author's notice. That needs no permission.
func (d *Desk) dismissesOwnNotice(author record.ID, m *record.Mutation) bool {
	if m.Op != record.OpSettle || m.Field != "" || len(m.With)+len(m.Value) > 0 || len(m.Seen) != 1 || d.spaces == nil {
		return false
	}
	parked, _ := d.spaces.Edit(m.Seen[0]) // Without it, the permission is needed.
	if parked == nil || parked.Author != author {
		return false
	}
	notice, isDelivered := record.DeliveryIn(parked.Mutations)
	return isDelivered && notice.Refusal != nil && notice.Refusal.Code == ReasonTeamReviews && notice.Part == m.Record
}

// TeamsExcluding returns the teams with restricted records to which all of a device's people belong, but not the newcomer. A desktop
// stops holding those records when the newcomer is added.
func (d *Desk) TeamsExcluding(r record.Reader, device *record.State, newcomer record.ID) (teams []record.ID) {
	people := identity.PeopleOf(device)
	for _, id := range d.having(identity.Team, nil) {
		team, err := r.Committed(id)
		if err == nil && identity.IsConfidential(team) && identity.MayShareDesktop(r, people, id) &&
			!identity.MayShareDesktop(r, append(people, newcomer), id) {
			teams = append(teams, id)
		}
	}
	return teams
}

// MayShareDevice reports whether a person may add themselves to a device without an administrator. It must be a desktop of their site that
// is already shared, they must be an agent, and it must not cost the device any restricted records.
func (d *Desk) MayShareDevice(r record.Reader, device *record.State, person record.ID) bool {
	state, err := r.Committed(person)
	if err != nil || state == nil || device.Text(identity.FieldRole) != identity.RoleDesktop || len(identity.PeopleOf(device)) < 2 {
		return false
	}
	return slices.Contains(identity.SitesOf(device), state.Text(identity.FieldSite)) &&
		d.rulebook().Policy.May(state.Texts(identity.FieldRoles), policy.TicketEdit).Allowed &&
		len(d.TeamsExcluding(r, device, person)) == 0
}

// touchesOnlyOwnSignIn reports whether an edit only adds or removes its author, or their sign-in codes, on one device on which they work or
// which they may join. That needs no permission; doing it for somebody else needs the one to invite devices.
func (d *Desk) touchesOnlyOwnSignIn(r record.Reader, author record.ID, mutations []record.Mutation) (bool, error) {
	concernsOther := func(m record.Mutation) bool {
		isOwn := m.Field == identity.FieldPeople && m.Value.AsRef() == author ||
			m.Field == identity.FieldSignInCodes && identity.SignInCodeFrom(m.Value).Person == author
		return !isOwn || m.Record != mutations[0].Record || m.Op != record.OpAdd && m.Op != record.OpRemove || len(m.With) > 0
	}
	if len(mutations) == 0 || slices.ContainsFunc(mutations, concernsOther) {
		return false, nil
	}
	device, err := r.Committed(mutations[0].Record)
	if err != nil || device == nil || device.Kind != identity.Device {
		return false, err
	}
	return slices.Contains(identity.PeopleOf(device), author) || d.MayShareDevice(r, device, author), nil
}

// isPartOfVote reports whether a mutation is part of a vote, which needs no permission beyond being an approver.
func isPartOfVote(m *record.Mutation) bool {
	return m.Field == trait.FieldVotes && m.Op == record.OpAppend || m.Field == trait.FieldDeciders && m.Op == record.OpRemove
}

// ClearsMention reports whether a mutation marks a mention as read, which needs no permission.
func ClearsMention(m *record.Mutation) bool {
	return m.Field == trait.FieldMentioned && m.Op == record.OpRemove
}

// SelfReportRefusal returns, if a mutation appends to a list that people may add to only in their own name, the message for refusing an
// entry in another name. It returns "" for any other mutation, and does not check the author.
func (d *Desk) SelfReportRefusal(m *record.Mutation) i18n.Text {
	if m.Op != record.OpAppend {
		return i18n.Text{}
	}
	return d.hooks.fields.SelfReported[m.Field]
}
