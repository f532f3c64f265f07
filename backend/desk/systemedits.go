package desk

import (
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

func TransitionTo(state *record.State, to string) record.Mutation {
	m := record.Mutation{
		Op: record.OpTransition, Record: state.ID, Field: trait.FieldStatus, From: state.Shown(trait.FieldStatus).AsText(), Value: record.Text(to),
	}
	state.Complete(&m)
	return m
}

func SystemDraft(space record.Space, action string, mutations []record.Mutation) record.Draft {
	return record.Draft{Space: space, Action: action, Mutations: mutations, Blobs: attachment.Blobs(mutations)}
}

// InLanguage chooses between two texts that the system writes into records.
func InLanguage(of *record.State, english, german string) string {
	if of != nil && of.Text(identity.FieldLanguage) == identity.German {
		return german
	}
	return english
}
