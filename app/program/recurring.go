package program

import (
	"context"
)

// makeRecurring proposes to make what has come back by now.
func (sh *sharing) makeRecurring(ctx context.Context) error {
	if sh.node == nil || !sh.node.Deciding() || len(sh.site.config.rulebook().Recurring) == 0 {
		return nil
	}
	drafts, errs := sh.site.desk.ComingBack(sh.site.store, sh.site.program.config.Wall())
	for label, err := range errs {
		sh.site.program.config.Log.Warn("what comes back cannot be made", "what", label, "error", err)
	}
	due := proposals{sharing: sh}
	if err := due.add(ctx, drafts...); err != nil {
		return err
	}
	return due.send(ctx)
}
