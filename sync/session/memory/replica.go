// Package memory provides an in-memory replica for tests of the sync protocol. It has no records: a commit applies nothing and only
// contributes to the digest.
package memory

import (
	"context"
	"crypto/ed25519"
	"maps"
	"slices"
	"sync"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store"
)

// Replica is a device with its edits and commits. It is safe for concurrent use.
type Replica struct {
	mu     sync.Mutex
	key    ed25519.PrivateKey
	clock  clock.Stamp
	number uint64                  // of the incarnation that Append begins next
	own    map[record.Space]uint64 // the incarnation that Append continues
	spaces map[record.Space]*space
	// Quarantined counts the edits that were set aside because another edit has their ID.
	Quarantined int
}

type space struct {
	frontier  record.Frontier
	commits   []store.Commit
	committed map[record.Incarnation]uint64
	edits     map[record.Incarnation][]record.Sealed // from sequence 1 on
}

// New makes an empty replica of the device with the key. Its incarnations are numbered from first on.
func New(key ed25519.PrivateKey, first uint64) *Replica {
	return &Replica{key: key, number: first, own: map[record.Space]uint64{}, spaces: map[record.Space]*space{}}
}

// Key derives a deterministic device key from a name.
func Key(name string) ed25519.PrivateKey {
	seed := record.ChainHash(record.Hash{}, []byte(name))
	return ed25519.NewKeyFromSeed(seed[:])
}

// ID returns the device's id.
func (r *Replica) ID() record.DeviceID { return record.DeviceOf(r.PublicKey()) }

// PublicKey returns the device's public key.
func (r *Replica) PublicKey() ed25519.PublicKey { return r.key.Public().(ed25519.PublicKey) }

// Reincarnate makes later edits of this device belong to new incarnations, numbered from first on.
func (r *Replica) Reincarnate(first uint64) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.number = first
	clear(r.own)
}

// incarnation returns this device's current incarnation in a space, beginning one if needed. The caller holds mu.
func (r *Replica) incarnation(name record.Space) record.Incarnation {
	if r.own[name] == 0 {
		r.own[name] = r.number
		r.number++
	}
	return record.Incarnation{Device: r.ID(), Number: r.own[name]}
}

// Append adds tentative test edits to the named space, one for each text in notes, which the edit writes to a field called "note". The
// last edit is signed, which covers the others.
func (r *Replica) Append(name record.Space, notes ...string) error {
	r.mu.Lock()
	defer r.mu.Unlock()
	s, incarnation := r.space(name), r.incarnation(name)
	for i, note := range notes {
		r.clock++
		h := record.Header{Format: record.FormatVersion, Time: r.clock, Space: name, Action: "note"}
		h.ID = record.EditID{Incarnation: incarnation, Sequence: uint64(len(s.edits[incarnation])) + 1}
		if h.ID.Sequence > 1 {
			h.Previous = s.edits[incarnation][h.ID.Sequence-2].Hash()
		}
		p := record.Payload{Mutations: []record.Mutation{{Op: record.OpSet, Field: "note", Value: record.Text(note)}}}
		sealed, err := record.Seal(h, p)
		if err != nil {
			return err
		}
		if i == len(notes)-1 {
			hash := sealed.Hash()
			sealed.Signature = ed25519.Sign(r.key, hash[:])
		}
		s.edits[incarnation] = append(s.edits[incarnation], sealed)
	}
	return nil
}

// Decide commits at most n tentative edits of a space in one entry, as a leader would, and returns how many it committed.
func (r *Replica) Decide(name record.Space, n int) (int, error) {
	entry := r.buildEntry(name, n)
	if len(entry.Edits) == 0 {
		return 0, nil
	}
	_, err := r.ApplyRun(context.Background(), []record.Entry{entry}, store.RaftPosition{})
	return len(entry.Edits), err
}

// buildEntry returns an entry that commits at most n tentative edits of a space as applied, incarnation by incarnation. It advances the
// clock but does not apply the entry.
func (r *Replica) buildEntry(name record.Space, n int) record.Entry {
	r.mu.Lock()
	defer r.mu.Unlock()
	s := r.space(name)
	r.clock++
	entry := record.Entry{
		Format: record.EntryFormat, Space: name, EvaluatedAt: s.frontier.Commit, Generation: s.frontier.Generation, Time: r.clock,
	}
	for _, tail := range s.tails() {
		for at := tail.Committed; at < tail.Held && len(entry.Edits) < n; at++ {
			sealed := s.edits[tail.Incarnation][at]
			outcome := record.Outcome{
				Edit: record.EditID{Incarnation: tail.Incarnation, Sequence: at + 1}, Hash: sealed.Hash(),
				Commit: entry.EvaluatedAt + uint64(len(entry.Edits)) + 1, Result: record.Applied,
			}
			encoded, err := record.Encode(&outcome)
			if err != nil {
				return record.Entry{}
			}
			entry.Edits, entry.Outcomes = append(entry.Edits, sealed), append(entry.Outcomes, encoded)
		}
	}
	return entry
}

// space returns a space's state, creating it if needed. The caller holds mu.
func (r *Replica) space(name record.Space) *space {
	s := r.spaces[name]
	if s == nil {
		s = &space{
			frontier:  record.Frontier{Space: name},
			committed: map[record.Incarnation]uint64{}, edits: map[record.Incarnation][]record.Sealed{},
		}
		r.spaces[name] = s
	}
	return s
}

// tails returns the incarnations with uncommitted edits, sorted.
func (s *space) tails() []store.Tail {
	var tails []store.Tail
	for incarnation, edits := range s.edits {
		if held := uint64(len(edits)); held > s.committed[incarnation] {
			tails = append(tails, store.Tail{Incarnation: incarnation, Committed: s.committed[incarnation], Held: held})
		}
	}
	slices.SortFunc(tails, func(a, b store.Tail) int { return a.Incarnation.Compare(b.Incarnation) })
	return tails
}

// ApplyRun applies entries in order and reports whether all of them applied. Unlike *store.Store, it keeps the entries that precede one
// that does not apply.
func (r *Replica) ApplyRun(_ context.Context, entries []record.Entry, _ store.RaftPosition) (bool, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	for _, entry := range entries {
		if applied, err := r.applyOne(entry); err != nil || !applied {
			return false, err
		}
	}
	return true, nil
}

// applyOne commits an entry's outcomes, or advances the generation for an entry without edits. It returns false if the entry does not
// follow the space's frontier.
func (r *Replica) applyOne(entry record.Entry) (bool, error) {
	s := r.space(entry.Space)
	if entry.EvaluatedAt == s.frontier.Commit && len(entry.Edits) == 0 && entry.Generation > s.frontier.Generation {
		s.frontier.Generation = entry.Generation
		return true, nil
	}
	if entry.EvaluatedAt != s.frontier.Commit || entry.Before != (record.Hash{}) && entry.Before != s.frontier.Chain ||
		entry.Generation != s.frontier.Generation {
		return false, nil
	}
	for i, encoded := range entry.Outcomes {
		if err := s.apply(entry, entry.Edits[i], encoded); err != nil {
			return false, err
		}
	}
	return true, nil
}

// apply commits one encoded outcome and advances the frontier. An empty sealed edit means the stored one; a different one replaces the
// stored edit and drops its successors. It fails if the outcome is out of order or does not match the edit.
func (s *space) apply(entry record.Entry, sealed record.Sealed, encoded []byte) error {
	const op = "memory.Apply"
	var outcome record.Outcome
	if err := record.Decode(encoded, &outcome); err != nil {
		return err
	}
	incarnation, at := outcome.Edit.Incarnation, outcome.Edit.Sequence
	if at != s.committed[incarnation]+1 {
		return fault.New(fault.Invalid, op, i18n.Verbatim("An outcome came out of its incarnation's order."))
	}
	if len(sealed.Header) == 0 {
		if at > uint64(len(s.edits[incarnation])) {
			return fault.New(fault.Invalid, op, i18n.Verbatim("An outcome came without its edit."))
		}
		sealed = s.edits[incarnation][at-1]
	}
	if sealed.Hash() != outcome.Hash {
		return fault.New(fault.Invalid, op, i18n.Verbatim("An outcome came with another edit."))
	}
	if at > uint64(len(s.edits[incarnation])) {
		s.edits[incarnation] = append(s.edits[incarnation], sealed)
	} else if s.edits[incarnation][at-1].Hash() != outcome.Hash {
		s.edits[incarnation] = append(s.edits[incarnation][:at-1:at-1], sealed) // the edits that followed the replaced one are dropped too
	}
	s.committed[incarnation] = at
	s.frontier.Commit++
	s.frontier.Chain = record.ChainHash(s.frontier.Chain, encoded)
	s.frontier.Digest = s.frontier.Digest.Plus(record.DigestOf(encoded))
	s.frontier.Time = entry.Time
	s.commits = append(s.commits, store.Commit{Outcome: encoded, Sealed: sealed, Time: entry.Time, Generation: entry.Generation})
	return nil
}

// Spaces returns the names of the replica's spaces, sorted.
func (r *Replica) Spaces() []record.Space {
	r.mu.Lock()
	defer r.mu.Unlock()
	return slices.Sorted(maps.Keys(r.spaces))
}
