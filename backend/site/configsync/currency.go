package configsync

import (
	"cmp"
	"context"
	"fmt"

	"holdfast/backend/engine/config"
)

// keepOriginalCurrency returns the commit to publish in place of a rebased draft, whose configuration is after. If the draft would give
// the stored amounts another currency, that commit also says which one they have.
func (se *Service) keepOriginalCurrency(
	ctx context.Context, published, draft config.Hash, after *config.Configuration, message string,
) (config.Hash, error) {
	tree, err := se.repository.ReadTree(ctx, published)
	if err != nil {
		return "", err
	}
	loaded, _ := se.env.Schema.Load(tree)
	before := cmp.Or(loaded, se.current.Load().Value).Currencies
	if before == after.Currencies || before.Original == "" || after.NamesOriginalCurrency || se.isFounding.Load() {
		return draft, nil
	}
	edits := []config.FileEdit{{Path: config.FileOriginalCurrency, Content: fmt.Sprintf("currency: %q\n", before.Original)}}
	if draft, err = se.repository.Commit(ctx, []config.Hash{draft}, edits, se.commitInfo(ctx, message)); err != nil {
		return "", err
	}
	if draft, err = se.squash(ctx, published, draft, message); err != nil {
		return "", err
	}
	return draft, se.moveBranch(ctx, branchDraft, draft)
}
