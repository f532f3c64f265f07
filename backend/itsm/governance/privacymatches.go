package governance

import (
	"bytes"
	"slices"

	"github.com/google/uuid"

	"holdfast/backend/engine/record"
)

// maxListedIDs limits each list in FieldMatched.
const maxListedIDs = 1000

// MatchedValue returns the value of FieldMatched for a new task. It lists records, by which a member's device can tell that it lacks some,
// and the fingerprints from NewMatches. Those beyond the limit are kept as one digest, so any difference among them counts as new.
func MatchedValue(records, fingerprints []record.ID) record.Value {
	if len(fingerprints) > maxListedIDs {
		fingerprints = append(slices.Clone(fingerprints[:maxListedIDs]), digestOf(fingerprints[maxListedIDs:]))
	}
	return record.Named(map[string]record.Value{"ids": idText(records[:min(len(records), maxListedIDs)]), "given": idText(fingerprints)})
}

// NewMatches returns the sorted fingerprints of the matches that none of a team's tasks has given to it. A fingerprint does not depend on
// the text, so it reveals nothing after an erasure.
func NewMatches(matches []PrivacyMatch, tasks []*record.State) (fingerprints []record.ID) {
	given := map[record.ID]bool{}
	for _, task := range tasks {
		for _, id := range idsIn(task, FieldMatched, "given") {
			given[id] = true
		}
	}
	for _, match := range matches {
		if id := uuid.NewSHA1(match.Key(), []byte(match.Edit.String())); !given[id] {
			fingerprints = append(fingerprints, id)
		}
	}
	slices.SortFunc(fingerprints, func(a, b record.ID) int { return bytes.Compare(a[:], b[:]) })
	if fingerprints = slices.Compact(fingerprints); given[digestOf(fingerprints)] {
		return nil
	}
	return fingerprints
}

func digestOf(ids []record.ID) record.ID { return uuid.NewSHA1(record.ID{}, idText(ids)) }
