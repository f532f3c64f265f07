package configsync

import (
	"context"
	"maps"
	"slices"

	"holdfast/app/api"
	"holdfast/backend/engine/config"
)

// StarterNews names the files of the starter pack that the draft lacks, or could add to.
func (c *Service) StarterNews(ctx context.Context) (api.StarterNews, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	_, _, news, err := c.starterNews(ctx)
	return api.StarterNews{Files: append([]string{}, slices.Sorted(maps.Keys(news))...)}, err
}

// TakeStarterNews puts them into the draft, for people to look through.
func (c *Service) TakeStarterNews(ctx context.Context) (api.ConfigEdited, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	draft, tree, news, err := c.starterNews(ctx)
	if err != nil || len(news) == 0 {
		return api.ConfigEdited{Commit: string(draft), Problems: []api.ConfigProblem{}, Notices: []api.ConfigProblem{}}, err
	}
	after := maps.Clone(tree)
	maps.Copy(after, news)
	commit, err := c.repository.Commit(ctx, []config.Hash{draft}, EditsBetween(tree, after), c.entry("Add what the starter pack has by now"))
	if err != nil {
		return api.ConfigEdited{}, err
	}
	return c.drafted(ctx, commit)
}

func (c *Service) starterNews(ctx context.Context) (draft config.Hash, tree, news config.Tree, err error) {
	if draft, err = c.repository.Head(branchDraft); err != nil {
		return draft, nil, nil, err
	}
	if tree, err = c.repository.ReadTree(ctx, draft); err != nil {
		return draft, nil, nil, err
	}
	news, err = c.env.Schema.StarterNews(tree)
	return draft, tree, news, err
}
