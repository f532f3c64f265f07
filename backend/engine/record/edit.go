package record

import (
	"cmp"
	"slices"

	"github.com/google/uuid"

	"holdfast/backend/core/clock"
)

// FormatVersion is the edit format that this release writes. It reads every version up to this one. Version 1 is the first.
const FormatVersion = 1

// Op is the operation of a mutation. The set is open: an unknown op is stored and forwarded unchanged.
type Op string

// The operations.
const (
	OpCreate     Op = "create"     // creates the record; Kind is set, and Value may be the number that it had in an export
	OpSet        Op = "set"        // register or unique: Value replaces the values named in Seen
	OpText       Op = "text"       // text: Value was written on top of Base
	OpAdd        Op = "add"        // set: Value joins the set
	OpRemove     Op = "remove"     // set: undoes the adds of Value that are listed in Seen
	OpAppend     Op = "append"     // list: Item with Value joins the list
	OpCount      Op = "count"      // counter: Delta is added
	OpTransition Op = "transition" // state: from From to Value, with the fields in With
	OpClaim      Op = "claim"      // register: takes Value if the committed value is still Base
	OpArchive    Op = "archive"    // hides the record from lists
	OpRestore    Op = "restore"    // undoes OpArchive
	OpRedact     Op = "redact"     // permanently erases every value that Field has had, or the list entry Item; Value holds the reason
	OpSettle     Op = "settle"     // resolves the conflict or parked edit listed in Seen; Field is empty for a parked edit
	// OpRedactSparing is OpRedact but keeps what is still in use: a field's current value, or an entry's file that other records share.
	OpRedactSparing Op = "redact_sparing"
	OpTransfer      Op = "transfer" // see TransferDraft
	OpSeal          Op = "seal"     // see EnvelopeDraft
)

// Redacts reports whether the op permanently erases data.
func (op Op) Redacts() bool { return op == OpRedact || op == OpRedactSparing }

// Mutation is one operation of an edit on one field of one record.
type Mutation struct {
	Op     Op     `cbor:"1,keyasint"`
	Record ID     `cbor:"2,keyasint"`
	Kind   string `cbor:"3,keyasint,omitempty"` // with OpCreate only
	Field  string `cbor:"4,keyasint,omitempty"`
	Value  Value  `cbor:"5,keyasint,omitzero"`
	// OpText: the text that the author saw; OpSet: optionally the value that their device showed; OpClaim: the value that the
	// field must still have; OpAppend: optionally a reference to the record that the entry reports on
	Base Value `cbor:"6,keyasint,omitzero"`
	// Seen lists the edits whose values the author saw in the field. For OpTransition it also covers the fields in With, and for
	// OpArchive and OpRestore the whole record (State.SeenAll). On an archived record it includes the edits that archived it
	// (State.SeenIn). For OpAppend it does not affect merging; it lists tentative edits that the leader must decide first.
	Seen  []EditID `cbor:"7,keyasint,omitempty"`
	From  string   `cbor:"8,keyasint,omitempty"` // OpTransition: the state that the author saw
	With  []Pair   `cbor:"9,keyasint,omitempty"` // OpTransition: the fields that are set together with the transition
	Item  ID       `cbor:"10,keyasint,omitzero"`
	Delta int64    `cbor:"11,keyasint,omitempty"`
	// By and On are the original author and time of an imported mutation, if they differ from the edit's.
	By ID          `cbor:"12,keyasint,omitzero"`
	On clock.Stamp `cbor:"13,keyasint,omitempty"`
}

// Pair is a field with its value.
type Pair struct {
	Field string `cbor:"1,keyasint"`
	Value Value  `cbor:"2,keyasint,omitzero"`
}

// Pairs returns the fields that a mutation writes, directly or together with a transition, with their values.
func (m *Mutation) Pairs() []Pair { return append(slices.Clip(m.With), Pair{m.Field, m.Value}) }

// Writes reports whether a mutation writes one of the fields, by any operation.
func (m *Mutation) Writes(fields ...string) bool {
	return slices.Contains(fields, m.Field) || slices.ContainsFunc(m.With, func(p Pair) bool { return slices.Contains(fields, p.Field) })
}

// Draft is an edit before the store assigns it an id, a time and a position in the chain.
type Draft struct {
	Space     Space
	Author    ID // a record of kind person, or zero for the system
	Action    string
	Mutations []Mutation
	Blobs     []Hash
	MaySkip   bool
	// OnBehalfOf becomes Payload.OnBehalfOf.
	OnBehalfOf ID
	// UndoesImport becomes Payload.UndoesImport.
	UndoesImport bool
	// Follows is the position, counted from 1, of an earlier draft of the same save whose only mutation restricts this draft's record.
	// That draft has no id yet, so the store adds the AfterNote that names it.
	Follows int
	// IsEffect makes the draft part of the business action that the nearest earlier draft of the same save without this flag begins.
	IsEffect bool
	// StartsIncarnation keeps a save from waiting behind this device's earlier edits. It counts on the save's first draft of each space.
	StartsIncarnation bool
	// Client is set if the draft is saved for a client action. The edit then gets Time instead of the store's time.
	Client *ClientAction
	Time   clock.Stamp
}

// Header is the part of an edit that is hashed into its incarnation's chain and signed.
type Header struct {
	Format   uint64      `cbor:"1,keyasint"`
	ID       EditID      `cbor:"2,keyasint"`
	Previous Hash        `cbor:"3,keyasint"` // Sealed.Hash of the incarnation's edit before this one; zero for the first
	Time     clock.Stamp `cbor:"4,keyasint"`
	Author   ID          `cbor:"5,keyasint"`
	Space    Space       `cbor:"6,keyasint"`
	Action   string      `cbor:"7,keyasint"`
	MaySkip  bool        `cbor:"8,keyasint,omitempty"`
	Payload  Hash        `cbor:"9,keyasint"` // SHA-256 of the payload's bytes, its salt included
}

// Payload is the part of an edit that redaction may drop.
type Payload struct {
	Salt      []byte     `cbor:"1,keyasint"` // 16 random bytes, so that an erased payload cannot be guessed from its hash
	Mutations []Mutation `cbor:"2,keyasint"`
	Blobs     []Hash     `cbor:"3,keyasint,omitempty"`
	// First is the first edit of a business action that takes several, in each of them.
	First EditID `cbor:"4,keyasint,omitzero"`
	// OnBehalfOf is the person who is responsible for a system edit, such as the publisher of its rule.
	OnBehalfOf ID `cbor:"5,keyasint,omitzero"`
	// UndoesImport tells the history that an edit belongs to the undo of an import. Its action is still ActionImport, because the same
	// rules apply to it.
	UndoesImport bool `cbor:"6,keyasint,omitempty"`
}

// Edit is a decoded edit together with the bytes it came from.
type Edit struct {
	Header
	Payload
	Sealed Sealed
	// Unreadable explains why a correctly signed payload could not be decoded. Mutations is then empty.
	Unreadable string
}

// ActionImport is the action of every edit that an import makes.
const ActionImport = "import"

// BySystem is the value of Mutation.By with which an import restores what the system wrote. Rules treat such values differently from a
// person's: an automatic reply is no response, for example.
var BySystem = uuid.Max

// Responsible returns the edit's author, or the person on whose behalf the system made it. It is zero for the system's own work.
func (e *Edit) Responsible() ID { return cmp.Or(e.Author, e.OnBehalfOf) }

// By returns the author of m: its own if it was imported, otherwise the edit's.
func (e *Edit) By(m *Mutation) ID {
	switch m.By {
	case ID{}:
		return e.Author
	case BySystem:
		return ID{}
	}
	return m.By
}

// Sealed is an edit in the form that is stored, hashed and forwarded. Its bytes are never re-encoded.
type Sealed struct {
	Header  []byte `cbor:"1,keyasint"`
	Payload []byte `cbor:"2,keyasint,omitempty"` // empty when redacted
	// Signature is the device's Ed25519 signature over the hash of Header. Only the last edit of a batch has one; it covers the earlier
	// edits through the hash chain.
	Signature []byte `cbor:"3,keyasint,omitempty"`
}
