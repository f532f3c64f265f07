// Package erasure erases content permanently, repeats that in every copy, and keeps what people added without knowing of it.
package erasure

import (
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
)

// Module returns the rules by which the leader completes an erasure.
func Module() desk.Module {
	return desk.Module{
		Effects: []desk.Effect{
			{Stage: desk.AfterEdit, Derive: rescueMissedAdditions}, {Stage: desk.AfterEdit, Derive: rescueAfterConversion},
		},
		Jobs: []desk.Job{
			{MayHaveWork: mayHaveLateCopies, Propose: eraseLateCopies}, {MayHaveWork: hasCopyingNotes, Propose: eraseCopyingNotes},
			{MayHaveWork: mayQuoteErased, Propose: requestErasureReviews}, {MayHaveWork: mayShareErased, Propose: repeatErasures},
		},
		Actions: map[string]desk.SystemAction{
			record.ActionRedact: {IsObsolete: isErasureRepeated}, actionReviewErasure: {IsObsolete: desk.IsProposalSuperseded},
		},
	}
}
