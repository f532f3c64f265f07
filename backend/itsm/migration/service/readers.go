package service

import (
	"context"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/mail/mailmodel"
	"holdfast/backend/itsm/migration"
	"holdfast/backend/site"
)

// chooseReaders returns the Request.Readers that follow from an answer, which is migration.ReadersAgents, a team's id or empty. The
// mutations save the team, and belong in the request's edit, so that no leader sees the request without it.
func chooseReaders(
	ctx context.Context, r *site.ReadContext, state *record.State, earlier migration.Request, answer string,
) (readers string, _ []record.Mutation, _ error) {
	isRestricted := state.Ref(mailmodel.FieldRestrictTo) != record.ID{}
	switch {
	case answer == "" && isRestricted:
		return migration.ReadersTeam, nil, nil
	case answer == "" && lacksReaders(state, earlier):
		return "", nil, ReadersUnknown()
	case answer == migration.ReadersAgents && isRestricted:
		return "", nil, fault.New(fault.Conflict, Op, i18n.T(
			"migration.alreadyRestricted", "This import is restricted to a team. To let all agents read new tickets, empty “Restrict tickets to”.",
		))
	case answer == "" || answer == migration.ReadersAgents:
		return migration.ReadersAgents, nil, nil
	}
	team, err := r.Find(ctx, identity.Team, answer)
	if err != nil {
		return "", nil, err
	}
	if team.Archived {
		return "", nil, fault.New(fault.Invalid, Op, i18n.T("migration.teamArchived", "This team is archived. Choose another one."))
	}
	return migration.ReadersTeam, []record.Mutation{state.SetMutation(mailmodel.FieldRestrictTo, record.Ref(team.ID))}, nil
}

// lacksReaders reports whether somebody must say who may read an import's tickets before it is run.
func lacksReaders(state *record.State, request migration.Request) bool {
	return state.Ref(mailmodel.FieldRestrictTo) == record.ID{} && request.Readers != migration.ReadersAgents
}

// ReadersUnknown returns the error for an import that cannot run until somebody says who may read its tickets.
func ReadersUnknown() error {
	return fault.New(fault.Invalid, Op, i18n.T(
		"migration.readersUnknown",
		"The other tool's permissions cannot be imported. Start the import with an answer to who may read the tickets (readers): all agents or one team.",
	))
}
