package program

import (
	"context"
	"slices"

	"holdfast/app/api"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/sample"
)

// pastAhead is how many batches of the sample's past may wait to be agreed.
const pastAhead = 2

// addPast fills a new site with the sample organisation and its three years.
func (s *site) addPast(ctx context.Context, f api.FirstSite) error {
	var waiting [][]record.EditID
	await := func(left int) error {
		for ; len(waiting) > left; waiting = waiting[1:] {
			for _, edit := range slices.Backward(waiting[0]) {
				if err := s.replica.AwaitCommit(ctx, edit); err != nil {
					return err
				}
			}
		}
		return nil
	}
	past := sample.Past{Tickets: f.Tickets, Seed: uint64(f.Seed), Language: f.Language, Now: s.program.config.Wall().In(s.zone())}
	err := sample.GeneratePast(s.desk, s.actor(), past, func(drafts []record.Draft) error {
		edits, err := s.store.Append(ctx, drafts...)
		if err != nil {
			return err
		}
		waiting = append(waiting, edits)
		if drafts[0].Space == record.Organisation { // the sites' records are decided by what this one says
			return await(0)
		}
		return await(pastAhead)
	})
	if err == nil {
		err = await(0)
	}
	if err != nil {
		return err
	}
	return s.store.Prove(ctx) // or the first start would, while somebody waits for it
}
