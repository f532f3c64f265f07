package store

import (
	"context"
	"sync"

	"holdfast/backend/core/clock"
	"holdfast/backend/engine/record"
)

// waymarkEvery is how many steps lie between two whose chain is remembered, so that of many removals only the first reads the whole log.
const waymarkEvery = 128

// waymark names a step so that no other history of its space has it.
type waymark struct {
	number, generation uint64
	time               clock.Stamp
	edit               record.Hash
}

// chainAround computes the chain before and after the steps that were found. Where the log does not begin with the space, nothing is known of it.
func (r *reader) chainAround(ctx context.Context, space record.Space, found map[uint64]*record.RedactedCommit, waymarks *sync.Map) error {
	for _, one := range found {
		number, chain, err := r.waymarkBefore(space, one.Number, waymarks)
		for number++; number <= one.Number && err == nil; number++ {
			var c *Commit
			if c, err = r.stepAt(space, number); c == nil || c.Redacted && c.After == (record.Hash{}) {
				break
			}
			after := c.After
			if !c.Redacted {
				after = record.ChainHash(chain, c.Outcome)
			}
			if number == one.Number {
				one.Before, one.After = chain, after
			}
			if number%waymarkEvery == 0 {
				waymarks.Store(c.waymark(number), after)
			}
			chain, err = after, ctx.Err()
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// waymarkBefore gives the last remembered step before one, and the chain after it; 0 where there is none.
func (r *reader) waymarkBefore(space record.Space, before uint64, waymarks *sync.Map) (uint64, record.Hash, error) {
	for number := (before - 1) / waymarkEvery * waymarkEvery; number > 0; number -= waymarkEvery {
		c, err := r.stepAt(space, number)
		if c == nil {
			return 0, record.Hash{}, err
		}
		if chain, known := waymarks.Load(c.waymark(number)); known {
			return number, chain.(record.Hash), nil
		}
	}
	return 0, record.Hash{}, nil
}

func (c *Commit) waymark(number uint64) waymark {
	return waymark{number, c.Generation, c.Time, c.Sealed.Hash()}
}

// stepAt gives nil where it is no longer kept, and with an error.
func (r *reader) stepAt(space record.Space, number uint64) (*Commit, error) {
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
