package configsync

import (
	"cmp"
	"context"
	"slices"
	"sync"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/desk"
	"holdfast/backend/engine/config"
	"holdfast/backend/engine/record"
)

// rulebookCache caches the rulebooks of versions that are no longer in force.
type rulebookCache struct {
	mu       sync.Mutex
	byCommit map[config.Hash]*desk.Rulebook
}

// maxCachedRulebooks is the size at which the cache is emptied.
const maxCachedRulebooks = 64

// publication is a published version with the time of its publication.
type publication struct {
	stamp  clock.Stamp
	commit config.Hash
}

// listPublications returns the published versions, oldest first.
func (se *Service) listPublications() []publication {
	var all []publication
	err := desk.EachVolume(se.env.Store, func(volume *record.State) error {
		for _, item := range volume.Fields[desk.FieldPacks].Items {
			all = append(all, publication{item.When(), config.Hash(item.Value.AsNamed()[desk.ItemCommit].AsText())})
		}
		return nil
	})
	if err != nil {
		se.env.Log.Warn("earlier configuration versions could not be listed", "error", err)
	}
	return all
}

// publishedAt returns when this version or an earlier one was published, or zero.
func (v *Version) publishedAt(commit config.Hash) clock.Stamp {
	for _, version := range v.published() {
		if version.commit == commit {
			return version.stamp
		}
	}
	return 0
}

// rulebookAt returns the rulebook that was in force at an instant, because a stopped SLA clock keeps the targets of its time. It loads and
// caches former versions. If that version cannot be read, it returns the current rulebook.
func (se *Service) rulebookAt(at time.Time) *desk.Rulebook {
	current := se.current.Load()
	versions := current.published()
	if len(versions) == 0 || !at.Before(versions[len(versions)-1].stamp.Time()) {
		return current.rulebook
	}
	var commit config.Hash // none: the starter configuration
	for _, version := range versions {
		if version.stamp.Time().After(at) {
			break
		}
		commit = version.commit
	}
	return cmp.Or(se.formerRulebook(commit), current.rulebook)
}

// earlierRulebooks yields the rulebooks of the latest published versions, newest first, as many as the cache holds.
func (se *Service) earlierRulebooks(yield func(*desk.Rulebook) bool) {
	versions := se.current.Load().published()
	if len(versions) == 0 {
		return
	}
	versions = append([]publication{{}}, versions...) // the starter configuration has no publication
	for _, version := range slices.Backward(versions[max(0, len(versions)-maxCachedRulebooks):]) {
		if rules := se.formerRulebook(version.commit); rules != nil && !yield(rules) {
			return
		}
	}
}

// formerRulebook is readRulebook with a cache.
func (se *Service) formerRulebook(commit config.Hash) *desk.Rulebook {
	se.formerRulebooks.mu.Lock()
	defer se.formerRulebooks.mu.Unlock()
	if known := se.formerRulebooks.byCommit[commit]; known != nil {
		return known
	}
	loaded := se.readRulebook(commit)
	if loaded == nil {
		return nil
	}
	if se.formerRulebooks.byCommit == nil || len(se.formerRulebooks.byCommit) >= maxCachedRulebooks {
		se.formerRulebooks.byCommit = map[config.Hash]*desk.Rulebook{}
	}
	se.formerRulebooks.byCommit[commit] = loaded
	return loaded
}

// readRulebook loads the rulebook of a commit, or of the first commit for "". It returns nil if that fails.
func (se *Service) readRulebook(commit config.Hash) *desk.Rulebook {
	tree, err := config.FirstCommit()
	if commit != "" {
		tree, err = se.repository.ReadTree(context.Background(), commit)
	}
	if err != nil {
		se.env.Log.Warn("an earlier configuration version cannot be read; SLAs use the current version", "error", err)
		return nil
	}
	value, problems := se.env.Schema.LoadPublished(tree)
	if len(problems) > 0 {
		return nil
	}
	name := shortHash(commit)
	if commit == "" {
		name = "starter"
	}
	return se.rulebookOf(value, name)
}

// publishedRulebooks implements desk.Rulebook.Published. The starter configuration comes last.
func (se *Service) publishedRulebooks(yield func(clock.Stamp, func() *desk.Rulebook) bool) {
	for _, version := range slices.Backward(append([]publication{{}}, se.current.Load().published()...)) {
		if !yield(version.stamp, func() *desk.Rulebook { return se.formerRulebook(version.commit) }) {
			return
		}
	}
}
