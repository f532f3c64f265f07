package desk

import (
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// TransitionTo returns the mutation that moves a record from its current status to another.
func TransitionTo(state *record.State, to string) record.Mutation {
	m := record.Mutation{
		Op: record.OpTransition, Record: state.ID, Field: trait.FieldStatus, From: state.Shown(trait.FieldStatus).AsText(), Value: record.Text(to),
	}
	state.Complete(&m)
	return m
}

// SystemDraft returns a draft without an author, which lists the blobs of the files that its mutations attach.
func SystemDraft(space record.Space, action string, mutations []record.Mutation) record.Draft {
	return record.Draft{Space: space, Action: action, Mutations: mutations, Blobs: attachment.Blobs(mutations)}
}

// InLanguage returns the German or the English text, by the language field of a record such as a person or a mailbox, which may be nil.
func InLanguage(of *record.State, english, german string) string {
	if of != nil && of.Text(identity.FieldLanguage) == identity.German {
		return german
	}
	return english
}
