package configsync

import (
	"context"
	"encoding/json"
	"time"

	"holdfast/app/api"
	"holdfast/backend/core/fault"
	"holdfast/backend/desk"
	"holdfast/backend/engine/config"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store"
)

// The names of the checks of the configuration's folder.
const (
	checkConfiguration        = "configuration"
	checkConfigurationLost    = "configuration_lost"
	checkConfigurationRefused = "configuration_refused"
)

// mended is what the store keeps of the last time that the folder was mended: whoever starts the program next may not be who has it mended.
type mended struct {
	At time.Time `json:"at"`
	// DraftLost says that the draft is not as it was: the last changes of it, or all, could not be read.
	DraftLost bool `json:"draftLost"`
}

const (
	mendedName = "configuration/mended"
	mendedTold = 24 * time.Hour // how long people are told
)

// move points a branch at a commit, and keeps a copy of what it brings.
func (c *Service) move(ctx context.Context, branch string, to config.Hash) error {
	if err := c.repository.SetHead(branch, to); err != nil {
		return err
	}
	c.keep(ctx, branch)
	return nil
}

// keep copies a branch, so that no single damaged file costs anything of it. The draft goes on from the published one, which has a copy of its own. Work goes
// on without copies.
func (c *Service) keep(ctx context.Context, branch string) {
	var have []config.Hash
	if branch == branchDraft {
		published, err := c.repository.Head(branchMain)
		if err != nil {
			return
		}
		have = append(have, published)
	}
	if err := c.repository.Keep(ctx, branch, have); err != nil {
		c.env.Log.Warn("no copy of the configuration could be kept", "branch", branch, "error", err)
	}
}

// mend makes the folder whole again: from the copies of both branches, from all publications that this device holds, and from what can be read of the rest.
func (c *Service) mend(ctx context.Context) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	newest := c.repository.Newest()
	if err := c.repository.Mend(); err != nil {
		return err
	}
	first, err := c.starter(ctx)
	if err != nil {
		return err
	}
	keptMain, keptErr := c.repository.Kept(ctx, branchMain)
	c.unpackAll(ctx)
	published, err := c.settleBranch(ctx, branchMain, keptMain, first)
	if err != nil {
		return err
	}
	keptDraft, draftErr := c.repository.Kept(ctx, branchDraft)
	c.env.Log.Info("copies of the configuration were read", "published", keptErr, "draft", draftErr)
	whole, err := c.wholeHead(ctx, branchDraft)
	if err != nil {
		return err
	}
	lost := whole == "" && draftErr != nil
	if lost {
		if keptDraft, err = c.remnant(ctx, newest, published); err != nil {
			return err
		}
	}
	if _, err := c.settleBranch(ctx, branchDraft, keptDraft, published); err != nil {
		return err
	}
	return c.noteMended(ctx, mended{At: c.env.Wall(), DraftLost: lost})
}

// unpackAll takes in every publication, also those that nobody has decided yet. One that cannot be taken in is left to the next meeting with others.
func (c *Service) unpackAll(ctx context.Context) {
	err := desk.EachVolume(tentative{c.env.Store}, func(volume *record.State) error {
		for _, item := range volume.Fields[desk.FieldPacks].Items {
			if err := c.repository.Unpack(ctx, item.Value.AsNamed()[desk.ItemPack].AsBytes()); err != nil {
				c.env.Log.Warn("a publication could not be taken in", "error", err)
			}
		}
		return ctx.Err()
	})
	if err != nil {
		c.env.Log.Warn("not all publications could be read", "error", err)
	}
}

// tentative reads records as this device shows them, with what nobody has decided yet.
type tentative struct{ store *store.Store }

// Committed gives a record as it is shown.
func (t tentative) Committed(id record.ID) (*record.State, error) { return t.store.View(id) }

// wholeHead gives the commit of a branch if all that it leads to can be read, and otherwise "".
func (c *Service) wholeHead(ctx context.Context, branch string) (config.Hash, error) {
	head, err := c.repository.Head(branch)
	if err != nil {
		return "", nil
	}
	return c.whole(ctx, head)
}

func (c *Service) whole(ctx context.Context, head config.Hash) (config.Hash, error) {
	if head == "" {
		return "", nil
	}
	damaged, err := c.repository.Damaged(ctx, head)
	if damaged > 0 {
		head = ""
	}
	return head, err
}

// settleBranch leaves a branch where it is if it can be read from there, and moves it otherwise to its copy, or else to the commit that it can go on from. It
// gives where the branch stands.
func (c *Service) settleBranch(ctx context.Context, branch string, kept, otherwise config.Hash) (config.Hash, error) {
	head, err := c.wholeHead(ctx, branch)
	if err != nil {
		return "", err
	}
	if head != "" {
		c.keep(ctx, branch)
		return head, nil
	}
	if kept, err = c.whole(ctx, kept); err != nil {
		return "", err
	}
	if kept == "" {
		kept = otherwise
	}
	return kept, c.move(ctx, branch, kept)
}

// remnant makes a version of what can be read of a draft that has no copy; "" when nothing of one is left.
func (c *Service) remnant(ctx context.Context, newest, published config.Hash) (config.Hash, error) {
	if newest == "" {
		return "", nil
	}
	found, err := c.repository.Remnant(ctx, newest, published)
	if err != nil || found == nil {
		return "", err
	}
	before, err := c.repository.ReadTree(ctx, published)
	if err != nil {
		return "", err
	}
	return c.repository.Commit(ctx, []config.Hash{published}, EditsBetween(before, found), c.entry("Bring back what was left of the draft"))
}

// VerifyAndRepair reads all that the branches lead to, and mends it where something is damaged.
func (c *Service) VerifyAndRepair(ctx context.Context) error {
	for _, branch := range []string{branchMain, branchDraft} {
		head, err := c.wholeHead(ctx, branch)
		if err != nil {
			return err
		}
		if head == "" {
			if err := c.mend(ctx); err != nil {
				return err
			}
			return c.catchUp(ctx)
		}
		c.keep(ctx, branch) // folders of older programs have no copies
	}
	return nil
}

// unreadable reports whether an error says that a part of the repository is damaged or missing.
func unreadable(err error) bool { return fault.Is(err, fault.Corrupt) || fault.Is(err, fault.NotFound) }

func (c *Service) noteMended(ctx context.Context, note mended) error {
	raw, err := json.Marshal(note)
	if err != nil {
		return fault.Wrap(err, fault.Internal, "program.noteMended", "What was mended could not be written down.")
	}
	return c.env.Store.SetMeta(ctx, mendedName, raw)
}

// Verify reads and mends the whole folder, and says how it stands.
func (c *Service) Verify(ctx context.Context) ([]api.Check, error) {
	if err := c.VerifyAndRepair(ctx); err != nil {
		return nil, err
	}
	checks, err := c.Checks()
	if len(checks) == 0 {
		checks = []api.Check{{Name: checkConfiguration, OK: true, Sentence: "The configuration and the draft were read and are whole."}}
	}
	return checks, err
}

// Checks says what people should know of the configuration's folder.
func (c *Service) Checks() ([]api.Check, error) {
	var checks []api.Check
	if refused := c.refused.Load(); refused != nil && *refused != "" {
		checks = append(checks, api.Check{Name: checkConfigurationRefused, Sentence: *refused})
	}
	raw, err := c.env.Store.Meta(mendedName)
	if err != nil || len(raw) == 0 {
		return checks, err
	}
	var note mended
	if err := json.Unmarshal(raw, &note); err != nil || c.env.Wall().Sub(note.At).Abs() > mendedTold {
		return checks, nil
	}
	check := api.Check{
		Name: checkConfiguration,
		Sentence: "Files of the configuration were damaged, as by a power cut, and are whole again. Nothing is missing. " +
			"You are told for a day; should it come back, have the disk checked.",
	}
	if note.DraftLost {
		check = api.Check{
			Name:     checkConfigurationLost,
			Sentence: "Files of the configuration were damaged, as by a power cut. What is published is whole again; of the draft, the last changes may be missing. Look it through.",
		}
	}
	return append(checks, check), nil
}
