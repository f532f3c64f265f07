// Package nodetest gives tests of replication a small service desk: tickets with a title, an owner who claims them, and a number.
package nodetest

import (
	"context"
	"crypto/ed25519"
	"crypto/sha256"
	"testing"

	"github.com/google/uuid"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store"
)

// Signer is a device whose key comes from its name.
type Signer struct{ key ed25519.PrivateKey }

// NewSigner returns a test device whose key is derived from the name.
func NewSigner(name string) Signer {
	seed := sha256.Sum256([]byte(name))
	return Signer{ed25519.NewKeyFromSeed(seed[:])}
}

// ID implements store.Signer.
func (s Signer) ID() record.DeviceID { return record.DeviceOf(s.PublicKey()) }

// Sign implements store.Signer.
func (s Signer) Sign(message []byte) []byte { return ed25519.Sign(s.key, message) }

// PublicKey implements store.Signer.
func (s Signer) PublicKey() ed25519.PublicKey { return s.key.Public().(ed25519.PublicKey) }

// Store opens a store in dir that is closed when the test ends.
func Store(t testing.TB, dir string, device store.Signer) *store.Store {
	t.Helper()
	s, err := store.Open(context.Background(), store.Config{Dir: dir, Device: device, Kinds: Kinds()})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := s.Close(); err != nil {
			t.Error(err)
		}
	})
	return s
}

// Lyon is the space of the tests.
const Lyon = record.Space("site/LYO")

// The fields of a ticket.
const (
	Kind   = "ticket"
	Title  = "title"
	Owner  = "owner"
	Number = "number"
)

// Actions that make the decider misbehave.
const (
	ActionPanic = "explode" // deciding on it panics
	ActionFail  = "stumble" // deciding on it fails, as when the disk does
)

// Kinds returns the tests' catalogue: one ticket kind with a number, a title and a claimable owner.
func Kinds() record.Catalogue {
	return record.Catalogue{{Name: Kind, Label: "Ticket", Prefix: "TCK", Title: Title, Fields: []record.Definition{
		{Name: Number, Label: "Number", Rule: record.RuleNumber, Type: record.TypeText},
		{Name: Title, Label: "Title", Rule: record.RuleRegister, Type: record.TypeText},
		{Name: Owner, Label: "Owner", Rule: record.RuleRegister, Type: record.TypeText, Claimable: true},
	}}}
}

// Ticket returns a draft that creates a ticket.
func Ticket(id record.ID, title string) record.Draft {
	return draft("create",
		record.Mutation{Op: record.OpCreate, Record: id, Kind: Kind},
		record.Mutation{Op: record.OpSet, Record: id, Field: Title, Value: record.Text(title)})
}

// Retitle returns a draft that sets a ticket's title, as if its author had seen no earlier title.
func Retitle(id record.ID, title string) record.Draft {
	return draft("edit", record.Mutation{Op: record.OpSet, Record: id, Field: Title, Value: record.Text(title)})
}

// Claim returns a draft that claims an unowned ticket for owner.
func Claim(id record.ID, owner string) record.Draft {
	return draft("take", record.Mutation{Op: record.OpClaim, Record: id, Field: Owner, Value: record.Text(owner)})
}

// draft returns a draft edit with the given action and mutations, in the space of the tests' example site, Lyon.
func draft(action string, mutations ...record.Mutation) record.Draft {
	return record.Draft{Space: Lyon, Action: action, Mutations: mutations}
}

// NewID returns a new record ID.
func NewID() record.ID { return uuid.Must(uuid.NewV7()) }

// Decider decides by the tests' catalogue; everybody may do everything. Its zero value is ready for use.
type Decider struct{}

// Decide evaluates an edit with rules that permit everything. It panics for ActionPanic and fails with fault.Unavailable for
// ActionFail.
func (Decider) Decide(
	_ context.Context, committed record.Reader, e *record.Edit, received clock.Stamp,
) (*record.Outcome, map[record.ID]*record.State, error) {
	switch e.Action {
	case ActionPanic:
		panic("out of order")
	case ActionFail:
		return nil, nil, fault.New(fault.Unavailable, "nodetest.Decide", i18n.Verbatim("The disk is unavailable."))
	}
	return record.Evaluate(committed, rules{}, Kinds(), e, received)
}

// MayGiveUp always returns true, so that in tests any edit may end another edit's wait for a missing record.
func (Decider) MayGiveUp(record.Reader, *record.Edit, *record.Edit) bool { return true }

type rules struct{}

// Permit permits every edit.
func (rules) Permit(record.Reader, *record.Edit) *record.Reason { return nil }

// Transition permits every workflow transition.
func (rules) Transition(record.Reader, *record.State, *record.Edit, *record.Mutation) *record.Reason {
	return nil
}

// Consequences adds no follow-up mutations.
func (rules) Consequences(record.Reader, *record.Edit, map[record.ID]*record.State) []record.Mutation {
	return nil
}
