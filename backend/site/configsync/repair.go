package configsync

import (
	"cmp"
	"context"
	"encoding/json"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/config"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store"
	"holdfast/backend/site"
)

// The names of the repository's health checks.
const (
	checkConfiguration        = "configuration"
	checkConfigurationLost    = "configuration_lost"
	checkConfigurationRefused = "configuration_refused"
)

// repairNote records the last repair. It is saved because the start that repairs the repository may not be one that a user sees.
type repairNote struct {
	At time.Time `json:"at"`
	// DraftLost says that some or all changes of the draft could not be recovered.
	DraftLost bool `json:"draftLost"`
}

const (
	repairNoteKey      = "configuration/mended"
	repairNoticePeriod = 24 * time.Hour // how long people are told
)

// moveBranch points a branch at a commit and updates the branch's backup copy.
func (se *Service) moveBranch(ctx context.Context, branch string, to config.Hash) error {
	if err := se.repository.SetHead(branch, to); err != nil {
		return err
	}
	se.backUpBranch(ctx, branch)
	return nil
}

// backUpBranch copies a branch, so that no single damaged file loses any of it. The draft's copy leaves out what the published branch's
// copy holds. A failure is only logged.
func (se *Service) backUpBranch(ctx context.Context, branch string) {
	var have []config.Hash
	if branch == branchDraft {
		published, err := se.repository.Head(branchMain)
		if err != nil {
			return
		}
		have = append(have, published)
	}
	if err := se.repository.BackUpBranch(ctx, branch, have); err != nil {
		se.env.Log.Warn("the configuration could not be backed up", "branch", branch, "error", err)
	}
}

// repair rebuilds the repository from the copies of both branches, the publications in the store, and whatever else is still readable.
// It saves a note, from which Checks tells the user whether the draft lost changes.
func (se *Service) repair(ctx context.Context) error {
	se.mu.Lock()
	defer se.mu.Unlock()
	newest := se.repository.NewestRootTree()
	if err := se.repository.Repair(); err != nil {
		return err
	}
	first, err := se.commitStarter(ctx)
	if err != nil {
		return err
	}
	mainBackup, mainErr := se.repository.RestoreBranch(ctx, branchMain)
	se.unpackAll(ctx)
	published, err := se.repairBranch(ctx, branchMain, mainBackup, first)
	if err != nil {
		return err
	}
	draftBackup, draftErr := se.repository.RestoreBranch(ctx, branchDraft)
	se.env.Log.Info("tried to restore the configuration from its backup copies", "published", mainErr, "draft", draftErr)
	intact, err := se.intactHead(ctx, branchDraft)
	if err != nil {
		return err
	}
	lost := intact == "" && draftErr != nil
	if lost {
		if draftBackup, err = se.salvageDraft(ctx, newest, published); err != nil {
			return err
		}
	}
	if _, err := se.repairBranch(ctx, branchDraft, draftBackup, published); err != nil {
		return err
	}
	return se.saveRepairNote(ctx, repairNote{At: se.env.Wall(), DraftLost: lost})
}

// unpackAll imports the git objects of every configuration version in the store, including tentative ones, into the local repository.
// One that fails is logged and left to the next sync.
func (se *Service) unpackAll(ctx context.Context) {
	err := desk.EachVolume(tentativeReader{se.env.Store}, func(volume *record.State) error {
		for _, item := range volume.Fields[desk.FieldPacks].Items {
			if err := se.repository.Unpack(ctx, item.Value.AsNamed()[desk.ItemPack].AsBytes()); err != nil {
				se.env.Log.Warn("a configuration publication could not be unpacked", "error", err)
			}
		}
		return ctx.Err()
	})
	if err != nil {
		se.env.Log.Warn("some configuration publications could not be read", "error", err)
	}
}

// tentativeReader reads records with their tentative edits applied, in place of the committed ones.
type tentativeReader struct{ store *store.Store }

// Committed returns the record including its tentative edits, despite its name, so that a repair also finds uncommitted publications.
func (t tentativeReader) Committed(id record.ID) (*record.State, error) { return t.store.View(id) }

// intactHead returns a branch's commit if everything reachable from it can be read, and otherwise "".
func (se *Service) intactHead(ctx context.Context, branch string) (config.Hash, error) {
	head, err := se.repository.Head(branch)
	if err != nil {
		return "", nil
	}
	return se.intactCommit(ctx, head)
}

// intactCommit returns head if everything reachable from it can be read, and otherwise "".
func (se *Service) intactCommit(ctx context.Context, head config.Hash) (config.Hash, error) {
	if head == "" {
		return "", nil
	}
	damaged, err := se.repository.CountDamaged(ctx, head)
	if damaged > 0 {
		head = ""
	}
	return head, err
}

// repairBranch moves a damaged branch to the commit backup or, if that is damaged too, to fallback. For an intact branch it only updates
// the backup copy. It returns the branch's commit.
func (se *Service) repairBranch(ctx context.Context, branch string, backup, fallback config.Hash) (config.Hash, error) {
	head, err := se.intactHead(ctx, branch)
	if err != nil {
		return "", err
	}
	if head != "" {
		se.backUpBranch(ctx, branch)
		return head, nil
	}
	if backup, err = se.intactCommit(ctx, backup); err != nil {
		return "", err
	}
	backup = cmp.Or(backup, fallback)
	return backup, se.moveBranch(ctx, branch, backup)
}

// salvageDraft rescues a damaged configuration draft that has no backup copy. It commits what is still readable of newest, the hash of the
// most recently written Git root tree, on top of the commit published. It returns the new commit, or "" if nothing is left.
func (se *Service) salvageDraft(ctx context.Context, newest, published config.Hash) (config.Hash, error) {
	if newest == "" {
		return "", nil
	}
	found, err := se.repository.SalvageTree(ctx, newest, published)
	if err != nil || found == nil {
		return "", err
	}
	before, err := se.repository.ReadTree(ctx, published)
	if err != nil {
		return "", err
	}
	return se.repository.Commit(
		ctx, []config.Hash{published}, EditsBetween(before, found), se.commitInfo(ctx, "Recover the draft"),
	)
}

// VerifyAndRepair reads everything reachable from both branches, and repairs the repository if something is damaged. It refreshes the
// backup copies of intact branches.
func (se *Service) VerifyAndRepair(ctx context.Context) error {
	intact, err := se.areBranchesIntact(ctx)
	if err != nil {
		return err
	}
	if !intact {
		if err := se.repair(ctx); err != nil {
			return err
		}
		return se.applyPublished(ctx)
	}
	// The folders of older programs have no copies.
	se.backUpBranch(ctx, branchMain)
	se.backUpBranch(ctx, branchDraft)
	return nil
}

// areBranchesIntact verifies the published branch and the draft in one pass, because they share most of their objects.
func (se *Service) areBranchesIntact(ctx context.Context) (bool, error) {
	var heads []config.Hash
	for _, branch := range []string{branchMain, branchDraft} {
		head, err := se.repository.Head(branch)
		if err != nil || head == "" {
			return false, nil
		}
		heads = append(heads, head)
	}
	damaged, err := se.repository.CountDamaged(ctx, heads...)
	return damaged == 0, err
}

// isDamage reports whether err means that part of the repository is corrupt or missing.
func isDamage(err error) bool { return fault.Is(err, fault.Corrupt) || fault.Is(err, fault.NotFound) }

// saveRepairNote stores the record of a repair in the store's metadata, where Checks finds it.
func (se *Service) saveRepairNote(ctx context.Context, note repairNote) error {
	raw, err := json.Marshal(note)
	if err != nil {
		return fault.Wrap(
			err, fault.Internal, "program.noteMended", i18n.T("configsync.repairNoteFailed", "The repair report could not be saved."),
		)
	}
	return se.env.Store.SetMeta(ctx, repairNoteKey, raw)
}

// Verify verifies and repairs the repository, and returns its health checks, at least one.
func (se *Service) Verify(ctx context.Context) ([]site.Check, error) {
	if err := se.VerifyAndRepair(ctx); err != nil {
		return nil, err
	}
	checks, err := se.Checks()
	if len(checks) == 0 {
		checks = []site.Check{{
			Name: checkConfiguration, OK: true,
			Sentence: i18n.T("configsync.intact", "The configuration and the draft were checked and are intact."),
		}}
	}
	return checks, err
}

// Checks returns health warnings: that this device could not load the published configuration, or that damaged configuration files were
// repaired within the last day, possibly losing edits to the draft.
func (se *Service) Checks() ([]site.Check, error) {
	var checks []site.Check
	if refused := se.refused.Load(); refused != nil && !refused.IsZero() {
		checks = append(checks, site.Check{Name: checkConfigurationRefused, Sentence: *refused})
	}
	raw, err := se.env.Store.Meta(repairNoteKey)
	if err != nil || len(raw) == 0 {
		return checks, err
	}
	var note repairNote
	if err := json.Unmarshal(raw, &note); err != nil || se.env.Wall().Sub(note.At).Abs() > repairNoticePeriod {
		return checks, nil
	}
	check := site.Check{
		Name: checkConfiguration,
		Sentence: i18n.T(
			"configsync.repaired",
			"Configuration files were damaged, for example by a power cut, and have been repaired. Nothing is missing. This notice is shown for one day. If it happens again, have the disk checked.",
		),
	}
	if note.DraftLost {
		check = site.Check{
			Name: checkConfigurationLost,
			Sentence: i18n.T(
				"configsync.repairedWithLoss",
				"Configuration files were damaged, for example by a power cut. The published version has been repaired, but the latest edits to the draft may be missing. Review the draft.",
			),
		}
	}
	return append(checks, check), nil
}
