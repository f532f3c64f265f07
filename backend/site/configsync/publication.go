package configsync

import (
	"context"
	"errors"
	"slices"
	"strings"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/config"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/policy"
	"holdfast/backend/engine/record"
	"holdfast/backend/site"
	"holdfast/backend/site/configedit"
	"holdfast/backend/site/parked"
	"holdfast/backend/site/storewatch"
)

// Publish validates the draft and submits it to the cluster, merging it first if the published branch has moved. The result's state
// reports errors in the draft and merge conflicts; offline, the publication stays tentative. It fails with fault.Forbidden if the user
// may not publish, or may not make the draft's changes, and with CodeSharedDraft if it has other people's edits that were not accepted.
func (se *Service) Publish(ctx context.Context, message string) (configedit.Publication, error) {
	const op = "program.Publish"
	may, err := se.env.Desk().Has(se.actor(ctx).Person, policy.ConfigPublish)
	if err != nil {
		return configedit.Publication{}, err
	}
	if !may {
		return configedit.Publication{}, fault.New(
			fault.Forbidden,
			op,
			i18n.T(
				"configsync.publishForbidden",
				"Your roles do not allow you to publish configuration. Your draft is kept; ask an administrator to publish it.",
			),
		)
	}
	return se.publishDraft(ctx, message)
}

// publishDraft submits the configuration draft for publication and waits for the result. It does not require config.publish: the leader
// checks that again, and a node may publish when it founds a cluster.
func (se *Service) publishDraft(ctx context.Context, message string) (configedit.Publication, error) {
	se.publishMu.Lock()
	publication, err := se.submitAndAwait(ctx, message)
	se.publishMu.Unlock()
	se.retryIfRequested(ctx)
	return publication, err
}

// submitAndAwait submits the draft and applies it locally once it is committed, or reports the state "waiting" if there is no outcome
// within outcomeTimeout. If another publication wins, it merges and submits again, at most maxPublishAttempts times; any other rejection is
// fault.Forbidden. After a conflict, the published version is merged into the draft for review.
func (se *Service) submitAndAwait(ctx context.Context, message string) (configedit.Publication, error) {
	const op = "program.Publish"
	merged := false
	for range maxPublishAttempts {
		publication, edit, err := se.submit(ctx, message)
		if err == nil && publication.State == "conflict" {
			// The result tells the publisher, so the parked attempts no longer have to.
			if err = se.dismissOvertaken(ctx); err == nil {
				publication.Commit, err = se.mergePublishedIntoDraft(ctx, message)
			}
		}
		if err != nil || edit.IsZero() {
			return publication, err
		}
		outcome := se.awaitOutcome(ctx, edit)
		switch {
		case outcome == nil:
			publication.State = "waiting"
			return publication, nil
		case outcome.Result != record.Parked && outcome.Result != record.Poison:
			publication.State = "published"
			if merged {
				publication.State = "merged"
			}
			err := se.dismissOvertaken(ctx) // the draft contained them
			return publication, errors.Join(se.applyPublished(ctx), err)
		case outcome.Reason.Code != record.ReasonClaimed:
			return publication, fault.New(fault.Forbidden, op, outcome.Reason.Message())
		}
		merged = true
		if err := se.dismissOvertaken(ctx); err != nil {
			return publication, err
		}
	}
	return configedit.Publication{}, fault.New(
		fault.Conflict, op,
		i18n.T("configsync.publishConflict", "Other users published at the same time. Your draft is kept; publish it again."),
	)
}

// maxPublishAttempts limits how often a publication is merged and submitted again after being overtaken.
const maxPublishAttempts = 5

// submit squashes or merges the draft into one commit on top of the published version, validates it, and saves the edit that publishes it,
// without waiting for the outcome. If it returns a zero edit id, the result's state says why nothing was submitted.
func (se *Service) submit(ctx context.Context, message string) (configedit.Publication, record.EditID, error) {
	se.mu.Lock()
	defer se.mu.Unlock()
	var none record.EditID
	from, published, err := se.publicationBase(ctx)
	if err != nil {
		return configedit.Publication{}, none, err
	}
	if err := se.announceOthersEdits(ctx, published); err != nil {
		return configedit.Publication{}, none, err
	}
	draft, conflicts, err := se.rebaseDraft(ctx, published, message)
	if err != nil || len(conflicts) > 0 {
		return conflictResult(draft, conflicts, "theirs", "ours"), none, err
	}
	if draft == published {
		state := "nothing"
		if se.pendingCommit() == published {
			state = "waiting"
		}
		return configedit.Publication{State: state, Commit: string(published)}, none, nil
	}
	tree, err := se.repository.ReadTree(ctx, draft)
	if err != nil {
		return configedit.Publication{}, none, err
	}
	if problems := config.WithOverlaps(tree, se.refusals(published, tree)); len(problems) > 0 {
		return configedit.Publication{State: "refused", Commit: string(draft), Problems: problemViews(problems)}, none, nil
	}
	loaded, _ := se.env.Schema.Load(tree)
	if problems := se.unknownSites(tree, loaded); len(problems) > 0 {
		return configedit.Publication{State: "refused", Commit: string(draft), Problems: problemViews(problems)}, none, nil
	}
	if err := se.requireFeatures(ctx, published, tree, loaded); err != nil {
		return configedit.Publication{}, none, err
	}
	if draft, err = se.keepOriginalCurrency(ctx, published, draft, loaded, message); err != nil {
		return configedit.Publication{}, none, err
	}
	pack, err := se.repository.Pack(ctx, commitsKnownEverywhere(from), []config.Hash{draft})
	if err != nil {
		return configedit.Publication{}, none, err
	}
	edit, err := se.env.Desk().Publish(ctx, se.actor(ctx), string(from), string(draft), pack)
	return configedit.Publication{Commit: string(draft)}, edit, err
}

// unknownSites returns a problem for each site that a changed file of a draft is limited to, and that has never existed.
func (se *Service) unknownSites(draft config.Tree, c *config.Configuration) (problems []config.Problem) {
	d := se.env.Desk()
	for _, edit := range EditsBetween(se.InForce().Tree, draft) {
		for _, name := range c.SitesNamedIn(edit.Path) {
			if d.Records().SiteNamed(name) == "" && len(d.Named(identity.Site, edit.Path, name)) == 0 {
				problems = append(problems, config.UnknownSite(edit.Path, name))
			}
		}
	}
	return problems
}

// publicationBase imports the committed publications, and returns the commit that the next publication's compare-and-swap expects (from)
// and the version on which it builds (published). They are equal, except that before the first publication from is "" and published is the
// starter. A tentative publication of this device counts if the draft contains it, so that publishing twice in a row does not conflict.
func (se *Service) publicationBase(ctx context.Context) (from, published config.Hash, err error) {
	if from, err = se.importPublications(ctx); err != nil {
		return "", "", err
	}
	if pending := se.pendingCommit(); pending != "" {
		contained, err := se.draftContains(pending)
		if err != nil || contained {
			return pending, pending, err
		}
	}
	if from == "" {
		return from, se.current.Load().Commit, nil
	}
	return from, from, nil
}

// draftContains reports whether a version is an ancestor of the draft. A version that is not in the repository is not.
func (se *Service) draftContains(version config.Hash) (bool, error) {
	if _, err := se.repository.Version(version); fault.Is(err, fault.NotFound) {
		return false, nil
	}
	draft, err := se.repository.Head(branchDraft)
	if err != nil {
		return false, err
	}
	return se.repository.IsAncestor(version, draft)
}

// pendingCommit returns the commit of this device's latest tentative publication, or "".
func (se *Service) pendingCommit() (to config.Hash) {
	for _, edit := range se.env.Store.PendingOf(desk.RepositoryID) {
		for _, m := range edit.Mutations {
			if edit.ID.Device == se.env.Device && m.Op == record.OpClaim {
				to = config.Hash(m.Value.AsText()) // the latest wins, because the edits are in time order
			}
		}
	}
	return to
}

// rebaseDraft turns the draft into one commit whose parent is the published commit: a squash, or a merge if the published branch has
// moved. It moves the draft branch there and returns that commit, or returns the unchanged draft's commit and the conflicts.
// In those, the draft is "theirs".
func (se *Service) rebaseDraft(ctx context.Context, published config.Hash, message string) (config.Hash, []config.FileConflict, error) {
	draft, err := se.repository.Head(branchDraft)
	if err != nil || draft == published {
		return draft, nil, err
	}
	containsPublished, err := se.repository.IsAncestor(published, draft)
	if err != nil {
		return "", nil, err
	}
	var rebased config.Hash
	if containsPublished {
		rebased, err = se.squash(ctx, published, draft, message)
	} else {
		var merged config.MergeResult
		merged, err = se.repository.Merge(ctx, "", published, draft, se.commitInfo(ctx, message))
		if rebased = merged.Commit; err == nil && len(merged.Conflicts) > 0 {
			return draft, merged.Conflicts, nil
		}
	}
	if err != nil {
		return "", nil, err
	}
	return rebased, nil, se.moveBranch(ctx, branchDraft, rebased)
}

// squash makes one commit of all the draft's changes, with the versions that it merged as further parents.
func (se *Service) squash(ctx context.Context, published, draft config.Hash, message string) (config.Hash, error) {
	before, err := se.repository.ReadTree(ctx, published)
	if err != nil {
		return "", err
	}
	after, err := se.repository.ReadTree(ctx, draft)
	if err != nil {
		return "", err
	}
	others, err := se.mergedParents(published, draft)
	if err != nil {
		return "", err
	}
	return se.repository.Commit(ctx, append([]config.Hash{published}, others...), EditsBetween(before, after), se.commitInfo(ctx, message))
}

// EditsBetween returns the file edits that turn one tree into another, sorted by path.
func EditsBetween(before, after config.Tree) []config.FileEdit {
	var changes []config.FileEdit
	for name, text := range after {
		if had, ok := before[name]; !ok || had != text {
			changes = append(changes, config.FileEdit{Path: name, Content: text})
		}
	}
	for name := range before {
		if _, kept := after[name]; !kept {
			changes = append(changes, config.FileEdit{Path: name, Remove: true})
		}
	}
	slices.SortFunc(changes, func(a, b config.FileEdit) int { return strings.Compare(a.Path, b.Path) })
	return changes
}

// conflictResult describes the conflicts of a merge, in which the draft was one side and the other version the other.
func conflictResult(commit config.Hash, conflicts []config.FileConflict, draftSide, otherSide string) configedit.Publication {
	result := configedit.Publication{State: "conflict", Commit: string(commit)}
	for _, conflict := range conflicts {
		result.Conflicts = append(result.Conflicts, conflict.Path)
		if conflict.IsRemovedBy(draftSide) {
			result.RemovedInDraft = append(result.RemovedInDraft, conflict.Path)
		} else if conflict.IsRemovedBy(otherSide) {
			result.RemovedInOther = append(result.RemovedInOther, conflict.Path)
		}
	}
	return result
}

// commitsKnownEverywhere returns the Git commits that a publication need not carry because every replica has them: just from, the
// published commit that it builds on. Before the first publication from is "" and the result is nil.
func commitsKnownEverywhere(from config.Hash) []config.Hash {
	if from == "" {
		return nil
	}
	return []config.Hash{from}
}

// Publish waits for outcomeTimeout before it reports a publication as waiting. While the device has a leader, which may be busy, it
// waits up to outcomeWaits times as long.
const (
	outcomeTimeout = 3 * time.Second
	outcomeWaits   = 5
)

// awaitOutcome returns an edit's outcome, or nil if it is not decided in time.
func (se *Service) awaitOutcome(ctx context.Context, edit record.EditID) (outcome *record.Outcome) {
	for range outcomeWaits {
		waiting, cancel := context.WithTimeout(ctx, outcomeTimeout)
		err := storewatch.Until(waiting, se.env.Store, func() (decided bool, err error) {
			outcome, decided = se.env.Store.Outcome(edit)
			return decided, nil
		})
		cancel()
		if err == nil {
			return outcome
		}
		if se.env.Desk().IsLeaderless() {
			break
		}
	}
	return nil
}

// retryIfRequested submits the configuration draft again if retryRequested is set and another publication was committed ahead of this
// device's. If this device is publishing right now, it does nothing, and the retry runs when that ends. Errors are only logged.
func (se *Service) retryIfRequested(ctx context.Context) {
	for se.retryRequested.Load() && se.publishMu.TryLock() {
		se.retryRequested.Store(false)
		err := se.resubmitOvertaken(ctx)
		se.publishMu.Unlock()
		if err != nil {
			se.env.Log.Error("a configuration publication could not be resubmitted", "error", err)
		}
	}
}

// resubmitOvertaken merges and submits the draft again, in its author's name, if this device's attempts to publish it were parked because
// another publication came first. Unless that succeeds, they stay parked, which tells the author. So they do if the draft has been edited
// since, or if they have several authors, because one of those would become responsible for the others' files.
func (se *Service) resubmitOvertaken(ctx context.Context) error {
	if se.pendingCommit() != "" {
		return nil // its outcome decides what happens next
	}
	overtaken, err := se.OvertakenPublications(ctx)
	if err != nil || len(overtaken) == 0 {
		return err
	}
	draft, err := se.repository.Head(branchDraft)
	if err != nil {
		return err
	}
	author, isSubmitted := overtaken[0].Author, draft == se.current.Load().Commit
	for _, edit := range overtaken {
		if edit.Author != author {
			return nil
		}
		isSubmitted = isSubmitted || config.Hash(edit.Mutations[0].Value.AsText()) == draft
	}
	if !isSubmitted {
		return nil
	}
	ctx = site.WithPrincipal(ctx, site.Principal{Person: author})
	publication, edit, err := se.submit(ctx, automaticMergeMessage)
	if err == nil && (!edit.IsZero() || publication.State == "nothing") {
		err = se.dismissOvertaken(ctx)
	}
	return err
}

// dismissOvertaken dismisses this device's attempts to publish the configuration that were parked because another publication came
// first. Their content is still in the draft.
func (se *Service) dismissOvertaken(ctx context.Context) error {
	overtaken, err := se.OvertakenPublications(ctx)
	if err != nil || len(overtaken) == 0 {
		return err
	}
	mutations := make([]record.Mutation, 0, len(overtaken))
	for _, edit := range overtaken {
		mutations = append(mutations, record.Mutation{Op: record.OpSettle, Seen: []record.EditID{edit.ID}})
	}
	_, err = se.env.Desk().Edit(ctx, se.actor(ctx), desk.Intent{
		Record: desk.RepositoryID, Action: desk.ActionPublish, Mutations: mutations,
	})
	return err
}

// OvertakenPublications returns this device's publications that were parked because another one came first, except those that have been
// dismissed, even by a tentative edit.
func (se *Service) OvertakenPublications(ctx context.Context) ([]*record.Edit, error) {
	settled := map[record.EditID]bool{}
	for _, edit := range se.env.Store.PendingOf(desk.RepositoryID) {
		for _, m := range edit.Mutations {
			for _, id := range m.Seen {
				settled[id] = true
			}
		}
	}
	parked, err := parked.All(ctx, se.env.Store)
	var found []*record.Edit
	for _, p := range parked {
		own := p.Edit.ID.Device == se.env.Device && p.Edit.Action == desk.ActionPublish && !settled[p.Edit.ID]
		if own && p.Outcome.Reason != nil && p.Outcome.Reason.Code == record.ReasonClaimed {
			found = append(found, p.Edit)
		}
	}
	return found, err
}
