package store

import (
	"context"
	"maps"
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/engine/record"
)

// Position says what a replica held at one instant. What is derived from the records can be kept beside the position that it was derived at, and be brought up
// to date later: see Since.
type Position struct {
	Frontiers []record.Frontier `cbor:"1,keyasint"`           // of the spaces that readers see
	Tentative []record.ID       `cbor:"2,keyasint,omitempty"` // the records with tentative edits
}

// Position gives the position as of now, and the store's revision at that instant.
func (s *Store) Position() (Position, uint64) {
	s.mu.RLock()
	defer s.mu.RUnlock()
	p := Position{Tentative: slices.SortedFunc(maps.Keys(s.pending.records), compareIDs)}
	for _, space := range s.spacesLocked(record.ID{}) {
		f := s.frontiers[space]
		f.Space = space
		p.Frontiers = append(p.Frontiers, f)
	}
	return p, s.revision
}

// sinceBytes is how much of the log Since reads at once.
const sinceBytes = 1 << 20

// Since gives every record whose view may differ from the one at an earlier position, each once, also those that are no more. It is false where that cannot be
// told: more than most commits lie between, the log does not reach back that far, something was removed for good, or the position is of another history. What
// changes during the call may be left out.
func (s *Store) Since(ctx context.Context, then Position, most uint64) ([]record.ID, bool, error) {
	now, _ := s.Position()
	known := make(map[record.Space]record.Frontier, len(then.Frontiers))
	for _, f := range then.Frontiers {
		known[f.Space] = f
	}
	ids := slices.Concat(then.Tentative, now.Tentative)
	for i := range now.Frontiers {
		f := &now.Frontiers[i]
		before, found := known[f.Space]
		delete(known, f.Space)
		if f.Commit == 0 || before.Commit > f.Commit || found && before.Generation != f.Generation || f.Commit-before.Commit > most {
			return nil, false, nil
		}
		most -= f.Commit - before.Commit
		touched, told, err := s.touchedBetween(ctx, before, *f)
		if err != nil || !told {
			return nil, false, err
		}
		ids = append(ids, touched...)
	}
	return unique(ids), len(known) == 0, nil // a space that is gone took its records along
}

// touchedBetween gives the records that the commits between two frontiers of a space touched; false unless the log proves that the first one led to the second.
func (s *Store) touchedBetween(ctx context.Context, from, to record.Frontier) ([]record.ID, bool, error) {
	var ids []record.ID
	chain, next := from.Chain, from.Commit+1
	for next <= to.Commit {
		if err := ctx.Err(); err != nil {
			return nil, false, err
		}
		run, err := s.Commits(to.Space, next, sinceBytes)
		if fault.Is(err, Trimmed) || err == nil && len(run) == 0 {
			return nil, false, nil
		}
		if err != nil {
			return nil, false, err
		}
		for i := range run[:min(uint64(len(run)), to.Commit+1-next)] {
			touched, told := run[i].touched()
			if !told {
				return nil, false, nil
			}
			ids = append(ids, touched...)
			chain = record.ChainHash(chain, run[i].Outcome)
			next++
		}
	}
	return ids, chain == to.Chain, nil
}

// touched gives the records that a commit wrote, and those that its edit was about: a parked one is shown on them. It is false where more may have changed.
func (c *Commit) touched() ([]record.ID, bool) {
	var outcome record.Outcome
	if err := record.DecodeOutcome(c.Outcome, &outcome); err != nil || outcome.Redacts != nil {
		return nil, false
	}
	var ids []record.ID
	for i := range outcome.Writes {
		ids = append(ids, outcome.Writes[i].Record)
	}
	edit, err := record.Open(c.Sealed)
	if err != nil { // a poisonous edit may be unreadable: then it shows on no record
		return ids, outcome.Result == record.Poison
	}
	return append(ids, touched(edit)...), true
}
