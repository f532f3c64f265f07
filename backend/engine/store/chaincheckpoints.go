package store

import (
	"context"
	"sync"

	"holdfast/backend/core/clock"
	"holdfast/backend/engine/record"
)

// checkpointInterval is the number of commits between cached chain hashes. With the cache, only the first of many redactions reads the
// whole log.
const checkpointInterval = 128

// chainCheckpoint identifies a commit uniquely, even across different histories of its space.
type chainCheckpoint struct {
	number, generation uint64
	time               clock.Stamp
	edit               record.Hash
}

// fillChainHashes sets the chain hashes before and after each commit in found, and caches intermediate hashes in checkpoints. They stay
// zero if the log's start has been trimmed.
func (r *reader) fillChainHashes(
	ctx context.Context, space record.Space, found map[uint64]*record.RedactedCommit, checkpoints *sync.Map,
) error {
	for _, target := range found {
		number, chain, err := r.checkpointBefore(space, target.Number, checkpoints)
		for number++; number <= target.Number && err == nil; number++ {
			var c *Commit
			if c, err = r.commitAt(space, number); c == nil || c.Redacted && c.After == (record.Hash{}) {
				break
			}
			after := c.After
			if !c.Redacted {
				after = record.ChainHash(chain, c.Outcome)
			}
			if number == target.Number {
				target.Before, target.After = chain, after
			}
			if number%checkpointInterval == 0 {
				checkpoints.Store(c.checkpoint(number), after)
			}
			chain, err = after, ctx.Err()
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// checkpointBefore returns the number of the last cached commit below before and the chain hash after it, or 0 if there is none.
func (r *reader) checkpointBefore(space record.Space, before uint64, checkpoints *sync.Map) (uint64, record.Hash, error) {
	for number := (before - 1) / checkpointInterval * checkpointInterval; number > 0; number -= checkpointInterval {
		c, err := r.commitAt(space, number)
		if c == nil {
			return 0, record.Hash{}, err
		}
		if chain, known := checkpoints.Load(c.checkpoint(number)); known {
			return number, chain.(record.Hash), nil
		}
	}
	return 0, record.Hash{}, nil
}

// checkpoint returns the key under which the chain hash after this commit is cached. number is the commit's number.
func (c *Commit) checkpoint(number uint64) chainCheckpoint {
	return chainCheckpoint{number, c.Generation, c.Time, c.Sealed.Hash()}
}

// commitAt returns the commit with the given number. It returns nil if the commit was trimmed or on error.
func (r *reader) commitAt(space record.Space, number uint64) (*Commit, error) {
	raw, err := r.get("store.Redactable", numberKey(famCommit, space, number))
	if err != nil || raw == nil {
		return nil, err
	}
	var c Commit
	if err := record.Decode(raw, &c); err != nil {
		return nil, err
	}
	return &c, nil
}
