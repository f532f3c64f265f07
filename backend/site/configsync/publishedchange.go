package configsync

import (
	"context"

	"holdfast/backend/desk"
	"holdfast/backend/engine/config"
	"holdfast/backend/engine/record"
)

// readPublication implements desk.Rulebook.ReadPublication. It moves no branch, and must not take mu, which a publishing device holds.
func (se *Service) readPublication(r record.Reader, from, to string, pack []byte) (change desk.PublishedChange, err error) {
	ctx, commit := context.Background(), config.Hash(to)
	base, err := se.replacedCommit(ctx, r, config.Hash(from))
	if err != nil {
		return change, err
	}
	if err := se.repository.CheckComplete(pack, base, commit); err != nil {
		return change, err
	}
	if err := se.repository.Unpack(ctx, pack); err != nil {
		return change, err
	}
	before, err := se.repository.ReadTree(ctx, base)
	if err != nil {
		return change, err
	}
	after, err := se.repository.ReadTree(ctx, commit)
	if err != nil {
		return change, err
	}
	change.Before, _ = se.env.Schema.LoadPublished(before)
	if change.After, _ = se.env.Schema.Load(after); change.After != nil {
		change.Reinterpreted = se.refusals(base, after)
	}
	version, err := se.repository.Version(commit)
	change.IsSuccessor = err == nil && len(version.Parents) > 0 && version.Parents[0] == base
	return change, err
}

// replacedCommit returns from, or the starter's commit for "". It imports the publications in r if this device has not followed them yet.
func (se *Service) replacedCommit(ctx context.Context, r record.Reader, from config.Hash) (config.Hash, error) {
	if from == "" {
		return se.commitStarter(ctx)
	}
	if _, err := se.repository.Version(from); err == nil {
		return from, nil
	}
	return from, se.unpackMissing(ctx, r)
}
