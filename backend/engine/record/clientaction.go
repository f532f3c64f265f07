package record

import (
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"time"

	"holdfast/backend/core/clock"
)

// ClientAction is something that a person did on a client without a replica, such as a phone, and that a node saves for them later. Its
// edits are ordinary ones, but they can be recognised in any replica's history: by their stamp or, if that had to be corrected, by their
// incarnation. Both derivations are stored data and must not change.
type ClientAction struct {
	ID     ID
	Author ID
	At     time.Time // by the client's clock
}

// The highest 16 bits of an incarnation's number mark the incarnations of client actions.
const (
	markShift     = 48
	markShared    = 0xC1A0 // one author's actions; 48 random bits follow
	markDedicated = 0xC1A1 // one action; 40 bits of its hash and 8 random bits follow
	tagShift      = 8
)

// hash returns 64 bits that depend on all of the action's id.
func (a ClientAction) hash() uint64 {
	sum := sha256.Sum256(a.ID[:])
	return binary.BigEndian.Uint64(sum[:])
}

// Stamp returns the action's time, with a logical counter that is derived from its id.
func (a ClientAction) Stamp() clock.Stamp { return clock.At(a.At) | clock.Stamp(uint16(a.hash())) }

// SharedIncarnation returns the number of a new incarnation for client actions that their stamps identify.
func SharedIncarnation(random uint64) uint64 { return markShared<<markShift | random>>(64-markShift) }

// DedicatedIncarnation returns the number of a new incarnation that identifies the action.
func (a ClientAction) DedicatedIncarnation(random uint8) uint64 {
	return markDedicated<<markShift | a.hash()>>(64-markShift+tagShift)<<tagShift | uint64(random)
}

// Owns reports whether an incarnation is dedicated to the action.
func (a ClientAction) Owns(i Incarnation) bool {
	return i.IsDedicated() && i.Number>>tagShift == a.DedicatedIncarnation(0)>>tagShift
}

// Made reports whether an edit or a history row with this id, author and time comes from the action.
func (a ClientAction) Made(edit EditID, author ID, at clock.Stamp) bool {
	return a.Owns(edit.Incarnation) || author == a.Author && at == a.Stamp()
}

// IsDedicated reports whether the incarnation holds a single client action.
func (i Incarnation) IsDedicated() bool { return i.Number>>markShift == markDedicated }

// HoldsClientActions reports whether the incarnation's edits come from client actions.
func (i Incarnation) HoldsClientActions() bool {
	return i.Number>>markShift == markShared || i.IsDedicated()
}

// actionReceiptID returns the id of the internal record that shows that this edit of a client action was decided, whichever node saved it.
func (e *Edit) actionReceiptID() ID {
	action := uint64(e.Time)
	if e.ID.IsDedicated() {
		action = e.ID.Number >> tagShift
	}
	return internalID("action", string(e.Space), e.Author.String(), fmt.Sprint(action), e.Action, e.Mutations[0].Record.String())
}

// DecideOnce returns what decide returns, and adds a receipt if e comes from a client action. If another incarnation already has that
// receipt, two nodes have saved the same action, and e is committed without effect.
func DecideOnce(
	r Reader, e *Edit, received clock.Stamp, decide func() (*Outcome, map[ID]*State, error),
) (*Outcome, map[ID]*State, error) {
	if !e.ID.HoldsClientActions() || len(e.Mutations) == 0 || e.Action == ActionRedact {
		return decide()
	}
	id := e.actionReceiptID()
	receipt, err := r.Committed(id)
	if err != nil || receipt != nil && receipt.Created.Edit.Incarnation != e.ID.Incarnation {
		return NoOpOutcome(e, received), nil, err
	}
	outcome, states, err := decide()
	// An outcome without writes can be repeated safely. It may be the refusal of a revoked node, which must not block the other copy.
	if err == nil && receipt == nil && len(outcome.Writes) > 0 {
		states = addReceipt(id, e, outcome, states)
	}
	return outcome, states, err
}
