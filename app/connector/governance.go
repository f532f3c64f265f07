package connector

import (
	"context"
	"slices"
	"time"

	"holdfast/backend/core/limit"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	governanceapi "holdfast/backend/itsm/governance/httpapi"
	governanceservice "holdfast/backend/itsm/governance/service"
)

// governedEvery is how soon what hangs on the day or on figures is noticed. In every zone a day begins on such a quarter of an hour.
const governedEvery = 15 * time.Minute

// whenChanged gives a round that runs when records of some kinds have changed, and otherwise each governedEvery.
func (c *Connector) whenChanged(round func(context.Context) error, kinds ...string) func(context.Context) error {
	var seen []query.Edition
	var ran time.Time
	return func(ctx context.Context) error {
		var editions []query.Edition
		for _, kind := range kinds {
			editions = append(editions, c.Services.Tables.For(kind).Edition())
		}
		now := c.Services.Now().Truncate(governedEvery)
		if now.Equal(ran) && slices.Equal(editions, seen) {
			return nil
		}
		if err := round(ctx); err != nil {
			return err
		}
		seen, ran = editions, now
		return nil
	}
}

func (c *Connector) followAccess(ctx context.Context) error {
	drafts, err := governanceservice.AccessEdits(c.desk, c.SiteFor(c.desk.AgreedShelf(), &record.State{}), c.Services.Now())
	if err != nil {
		return err
	}
	for batch := range slices.Chunk(drafts, limit.BatchEdits) {
		if err := c.agree(ctx, batch...); err != nil {
			return err
		}
	}
	return nil
}

// noteControls writes down when a control begins or ceases to hold, which tells later when it last did.
func (c *Connector) noteControls(ctx context.Context) error {
	turned, err := governanceapi.TurnedControls(ctx, c.Services)
	if err != nil || len(turned) == 0 {
		return err
	}
	return c.keep(ctx, turned...)
}
