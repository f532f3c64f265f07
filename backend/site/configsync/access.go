package configsync

import (
	"context"

	"holdfast/backend/engine/config"
	"holdfast/backend/site/configedit"
)

// Access returns the draft's roles and separation of duties, or the problems of their files.
func (se *Service) Access(ctx context.Context) (config.Access, []configedit.ConfigProblem, error) {
	tree, err := se.draftTreeWith(ctx, "", "")
	if err != nil {
		return config.Access{}, nil, err
	}
	access, problems := se.env.Schema.LoadAccess(tree)
	return access, problemViews(problems), nil
}

// EditAccess saves what edit makes of the draft's roles and separation of duties, as one commit of the draft.
func (se *Service) EditAccess(ctx context.Context, edit func(config.Access) (config.Access, error)) error {
	return se.EditFiles(ctx, se.actor(ctx).Person, func(_ config.Hash, tree config.Tree) (config.Tree, error) {
		return se.env.Schema.EditAccess(tree, edit)
	})
}
