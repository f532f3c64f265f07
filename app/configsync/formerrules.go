package configsync

import (
	"context"
	"sync"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/desk"
	"holdfast/backend/engine/config"
	"holdfast/backend/engine/record"
)

// formerRules are the rulebooks of versions that are no longer in force, as far as somebody asked for them.
type formerRules struct {
	mu   sync.Mutex
	made map[config.Hash]*desk.Rulebook
}

// formerRulesMax is how many are kept.
const formerRulesMax = 64

// publication is a version that came into force.
type publication struct {
	stamp  clock.Stamp
	commit config.Hash
}

// published gives the versions that were published, in their order.
func (c *Service) published() []publication {
	var all []publication
	err := desk.EachVolume(c.env.Store, func(volume *record.State) error {
		for _, item := range volume.Fields[desk.FieldPacks].Items {
			all = append(all, publication{item.When(), config.Hash(item.Value.AsNamed()[desk.ItemCommit].AsText())})
		}
		return nil
	})
	if err != nil {
		c.env.Log.Warn("the former versions of the configuration could not be listed", "error", err)
	}
	return all
}

// rulebookAt gives the rulebook that was in force at an instant: clocks that stopped keep the promises of then. What cannot be read any more counts as what is
// in force now.
func (c *Service) rulebookAt(at time.Time) *desk.Rulebook {
	force := c.force.Load()
	versions := force.published()
	if len(versions) == 0 || !at.Before(versions[len(versions)-1].stamp.Time()) {
		return force.rulebook
	}
	var commit config.Hash // none: the starter configuration
	for _, version := range versions {
		if version.stamp.Time().After(at) {
			break
		}
		commit = version.commit
	}
	c.former.mu.Lock()
	defer c.former.mu.Unlock()
	if known := c.former.made[commit]; known != nil {
		return known
	}
	made := c.readRulebook(commit)
	if made == nil {
		return force.rulebook
	}
	if c.former.made == nil || len(c.former.made) >= formerRulesMax {
		c.former.made = map[config.Hash]*desk.Rulebook{}
	}
	c.former.made[commit] = made
	return made
}

func (c *Service) readRulebook(commit config.Hash) *desk.Rulebook {
	tree, err := config.Starter()
	if commit != "" {
		tree, err = c.repository.ReadTree(context.Background(), commit)
	}
	if err != nil {
		c.env.Log.Warn("a former version of the configuration cannot be read; clocks go by the present one", "error", err)
		return nil
	}
	value, problems := c.env.Schema.Load(tree)
	if len(problems) > 0 {
		return nil
	}
	name := short(commit)
	if commit == "" {
		name = "starter"
	}
	return c.rulebookOf(value, name)
}
