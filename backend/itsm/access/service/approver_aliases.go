package service

import (
	"crypto/sha256"
	"fmt"
	"slices"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/desk/approvals"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/connection"
	connectionservice "holdfast/backend/itsm/connection/service"
	"holdfast/backend/service/approval"
)

// guardAliases refuses an approval through which one person could vote twice, or on their own request, under a second name.
func guardAliases(c *desk.GuardContext) (*record.Reason, error) {
	for i := range c.Mutations {
		m := &c.Mutations[i]
		if m.Field != trait.FieldVotes && m.Op != record.OpTransition {
			continue
		}
		state := c.Existing(m.Record)
		round := approvals.PendingRound(c.Desk, c.Reader, state)
		if round == nil || !approves(c.Desk, state, m) || approval.Tally(round, approval.VotesOn(state)).Outcome != approval.Waiting {
			continue
		}
		if aliases := unconfirmedAliases(c.Records, state, round, c.Author); len(aliases) > 0 {
			return desk.Forbidden(i18n.T(
				"integration.unconfirmedApprover",
				"An administrator has to confirm {{.name}} as an independent approver first, under Configuration → Automation review.",
				"name", aliases[0].Label,
			)), nil
		}
	}
	return nil, nil
}

// unconfirmedAliases returns the people whom an administrator has to confirm before approver may approve.
func unconfirmedAliases(
	records *desk.RecordCache, state *record.State, round *approval.Round, approver record.ID,
) (aliases []desk.AutomatedWriter) {
	voters := append(approvingVoters(state, round), approver)
	for _, voter := range voters {
		others := voters
		if voter != approver {
			others = []record.ID{approver}
		}
		if alias, isSuspect := possibleAlias(records, state, round, voter, others); isSuspect {
			if _, isConfirmed := alias.Confirmation(records); !isConfirmed {
				aliases = append(aliases, alias)
			}
		}
	}
	return aliases
}

// unconfirmedApprovers returns the people because of whom guardAliases would now refuse a pending approver of a record.
func unconfirmedApprovers(records *desk.RecordCache, state *record.State) (people []record.ID) {
	round := approvals.PendingRound(records.Desk(), records.Reader(), state)
	if round == nil {
		return nil
	}
	for _, approver := range state.Refs(trait.FieldDeciders) {
		for _, alias := range unconfirmedAliases(records, state, round, approver) {
			if !slices.Contains(people, alias.Record) {
				people = append(people, alias.Record)
			}
		}
	}
	return people
}

// approves reports whether a mutation of a record that awaits approval is a vote in favour or the approving transition.
func approves(d *desk.Desk, state *record.State, m *record.Mutation) bool {
	if m.Op != record.OpTransition {
		return m.Op == record.OpAppend && approval.DecodeVote(m.Value, record.ID{}, 0).Yes
	}
	machine, _ := d.WorkflowOf(state)
	approve, _, _ := machine.Decision(state.Text(m.Field))
	return m.Value.AsText() == approve.To
}

func approvingVoters(state *record.State, round *approval.Round) (voters []record.ID) {
	for _, vote := range approval.Tally(round, approval.VotesOn(state)).Counted {
		if vote.Yes {
			voters = append(voters, vote.By)
		}
	}
	return voters
}

// possibleAliases returns the approvers of the pending approvals that guardAliases may ask an administrator to confirm.
func possibleAliases(records *desk.RecordCache) (aliases []desk.AutomatedWriter) {
	for _, state := range approvals.Awaiting(records.Desk(), records) {
		round := approvals.PendingRound(records.Desk(), records.Reader(), state)
		if round == nil {
			continue
		}
		voters := append(approvingVoters(state, round), state.Refs(trait.FieldDeciders)...)
		for _, voter := range voters {
			alias, isSuspect := possibleAlias(records, state, round, voter, voters)
			if isSuspect && !slices.ContainsFunc(aliases, func(listed desk.AutomatedWriter) bool { return listed.Key == alias.Key }) {
				aliases = append(aliases, alias)
			}
		}
	}
	return aliases
}

// possibleAlias reports whether a voter may be a second name of the requester, the implementer or whoever is behind one of the others.
// The confirmation of the returned writer ends when the voter's addresses or accounts change.
func possibleAlias(
	records *desk.RecordCache, state *record.State, round *approval.Round, voter record.ID, others []record.ID,
) (desk.AutomatedWriter, bool) {
	for _, appointer := range peopleBehind(records, state, voter) {
		votesAgain := func(other record.ID) bool {
			return other != voter && (other == appointer || slices.Contains(peopleBehind(records, state, other), appointer))
		}
		if appointer == (record.ID{}) || round.IsOwnRequest(appointer) || round.IsImplementer(appointer) ||
			round.Distinct && slices.ContainsFunc(others, votesAgain) {
			person, digest := records.Get(voter), sha256.New()
			for _, field := range matchedFields {
				fmt.Fprintf(digest, "%q%q", person.Text(field), person.Texts(field))
			}
			return desk.AutomatedWriter{
				Key: fmt.Sprintf("%s %x", voter, digest.Sum(nil)), Label: person.Text(identity.FieldTitle), Record: voter,
				Person: appointer, Facts: []desk.ProtectedFact{desk.FactApprovals},
			}, true
		}
	}
	return desk.AutomatedWriter{}, false
}

// peopleBehind returns those who appointed an approver for whom no administrator vouches, apart from administrators.
func peopleBehind(records *desk.RecordCache, state *record.State, approver record.ID) []record.ID {
	person := records.Get(approver)
	if person == nil || isVouchedFor(records, person) {
		return nil
	}
	return slices.DeleteFunc(approvals.Appointers(records.Desk(), records, state, person), func(id record.ID) bool {
		return id == approver || isOrWasAdministrator(records, id)
	})
}

// isVouchedFor reports whether administrators gave a person an agent's or approver's role, or are the source of all their addresses and
// accounts, by hand or through a directory.
func isVouchedFor(records *desk.RecordCache, person *record.State) bool {
	if HasAgentOrApproverRole(records.Desk().Rulebook(), person) {
		return true
	}
	isUntrustedDirectory := func(conn *record.State) bool {
		return connection.IsDirectory(conn.Kind) && !AuthorityOf(records, conn).IsTrusted()
	}
	isUntrusted := func(origin record.Origin) bool {
		if origin.Author == (record.ID{}) { // without a directory, the person came from an email that anybody may have sent
			return person.Text(identity.FieldDirectoryID) == "" ||
				slices.ContainsFunc(connectionservice.Connections(records), isUntrustedDirectory)
		}
		return !isOrWasAdministrator(records, origin.Author)
	}
	return !slices.ContainsFunc(matchedFields, func(field string) bool {
		return person.Text(field) != "" && isUntrusted(person.Origin(field)) ||
			len(person.Texts(field)) > 0 && slices.ContainsFunc(connectionservice.EditsByPeople(records, person.ID, field), isUntrusted)
	})
}

func isOrWasAdministrator(records *desk.RecordCache, id record.ID) bool {
	person := records.Get(id)
	return person != nil && hasAdministratorRole(records, person)
}
