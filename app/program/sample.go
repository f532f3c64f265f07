package program

import (
	"context"
	"slices"

	"holdfast/backend/engine/record"
	"holdfast/backend/itsm"
	"holdfast/backend/itsm/sample"
	"holdfast/backend/site"
	"holdfast/backend/site/storewatch"
)

// maxUncommittedSampleBatches limits the batches of sample history that wait to be committed.
const maxUncommittedSampleBatches = 2

// addSampleHistory fills a new site with the sample organisation and three years of its history, and waits until all of it is
// committed.
func (s *activeSite) addSampleHistory(ctx context.Context, options site.SiteOptions) error {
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
	past := sample.Past{
		Tickets: options.Tickets, Seed: uint64(options.Seed), Language: options.Language, Now: s.program.config.Wall().In(s.zone()),
		Today: options.Today,
	}
	err := sample.GeneratePast(s.desk, s.actor(), past, func(drafts []record.Draft) error {
		edits, err := s.store.Append(ctx, drafts...)
		if err != nil {
			return err
		}
		waiting = append(waiting, edits)
		if drafts[0].Space == record.Organisation { // edits of the sites are decided against the organisation's records
			return await(0)
		}
		return await(maxUncommittedSampleBatches)
	})
	if err == nil {
		err = await(0)
	}
	if err == nil && options.Today {
		err = s.addSampleConflict(ctx, options.Language)
	}
	if err == nil {
		err = s.metricCache.Update(ctx)
	}
	if err != nil {
		return err
	}
	return s.store.VerifyNewTables(ctx) // otherwise the next start would verify it while the user waits
}

// addSampleConflict saves the sample's edit that comes too late, and waits until the leader has parked it.
func (s *activeSite) addSampleConflict(ctx context.Context, language string) error {
	s.feed.CatchUp(ctx)
	draft, err := sample.LateEdit(s.desk, s.actor(), language)
	if err != nil {
		return err
	}
	edits, err := s.store.Append(ctx, draft)
	if err != nil {
		return err
	}
	return storewatch.Until(ctx, s.store, func() (bool, error) {
		_, isDecided := s.store.Outcome(edits[0])
		return isDecided, nil
	})
}

// finishSample lets the areas add what they compute from the sample organisation's records, and waits until that is committed.
func (s *activeSite) finishSample(ctx context.Context) error {
	s.feed.CatchUp(ctx)
	ctx, cancel := context.WithTimeout(ctx, foundingTimeout)
	defer cancel()
	for _, module := range itsm.Areas() {
		if module.FinishSample == nil {
			continue
		}
		edits, err := module.FinishSample(ctx, s.services)
		if err != nil {
			return err
		}
		for _, edit := range edits {
			if err := s.replica.AwaitCommit(ctx, edit); err != nil {
				return err
			}
		}
	}
	return nil
}
