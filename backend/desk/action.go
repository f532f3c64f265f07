package desk

import (
	"slices"

	"holdfast/backend/engine/record"
)

// IsPersonsAction reports whether an edit is something that a person did, as opposed to the system's work or imported history.
func IsPersonsAction(author record.ID, action string) bool {
	return author != (record.ID{}) && action != ActionImport
}

// AsOneAction returns drafts that apply whole or wait whole. Those of one space become one edit. An edit cannot cross spaces, so the
// others become effects, which wait if the first edit is parked. Put the draft first that is the most likely to meet other work.
func AsOneAction(drafts []record.Draft) (action []record.Draft) {
	var effects []record.Draft
	for _, draft := range drafts {
		switch at := slices.IndexFunc(action, func(earlier record.Draft) bool { return earlier.Space == draft.Space }); {
		case draft.IsEffect:
			effects = append(effects, draft)
		case at < 0:
			draft.IsEffect = len(action) > 0
			action = append(action, draft)
		default:
			action[at].Mutations = slices.Concat(action[at].Mutations, draft.Mutations)
			action[at].Blobs = slices.Concat(action[at].Blobs, draft.Blobs)
		}
	}
	return append(action, effects...)
}
