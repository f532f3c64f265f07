package configsync

import (
	"context"
	"maps"
	"slices"

	"holdfast/backend/engine/config"
	"holdfast/backend/site/configedit"
)

// StarterUpdates lists the starter pack's files that the draft lacks or that have additions.
func (se *Service) StarterUpdates(ctx context.Context) (configedit.StarterUpdates, error) {
	se.mu.Lock()
	defer se.mu.Unlock()
	_, _, additions, err := se.starterUpdates(ctx)
	return configedit.StarterUpdates{Files: append([]string{}, slices.Sorted(maps.Keys(additions))...)}, err
}

// ApplyStarterUpdates adds the files that StarterUpdates lists to the draft, for review. If any are chosen, it adds only those.
func (se *Service) ApplyStarterUpdates(ctx context.Context, chosen []string) (configedit.ConfigEditResult, error) {
	se.mu.Lock()
	defer se.mu.Unlock()
	draft, tree, additions, err := se.starterUpdates(ctx)
	if len(chosen) > 0 {
		maps.DeleteFunc(additions, func(file, _ string) bool { return !slices.Contains(chosen, file) })
	}
	if err != nil || len(additions) == 0 {
		return configedit.ConfigEditResult{
			Commit: string(draft), Problems: []configedit.ConfigProblem{}, Notices: []configedit.ConfigProblem{},
		}, err
	}
	after := maps.Clone(tree)
	maps.Copy(after, additions)
	commit, err := se.repository.Commit(
		ctx, []config.Hash{draft}, EditsBetween(tree, after), se.commitInfo(ctx, "Add new items from the starter pack"),
	)
	if err != nil {
		return configedit.ConfigEditResult{}, err
	}
	return se.setDraft(ctx, commit)
}

// starterUpdates returns the draft's commit and files, and the files that the starter pack would add or extend.
func (se *Service) starterUpdates(ctx context.Context) (draft config.Hash, tree, additions config.Tree, err error) {
	if draft, tree, err = se.readDraft(ctx); err != nil {
		return draft, nil, nil, err
	}
	additions, err = se.env.Schema.StarterAdditions(tree)
	return draft, tree, additions, err
}
