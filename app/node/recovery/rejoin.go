package recovery

import (
	"context"
	"encoding/json"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"time"

	"holdfast/app/api"
	"holdfast/app/device/datafolder"
	"holdfast/app/device/upgrade"
	"holdfast/app/device/vault"
	"holdfast/app/node/cluster"
	"holdfast/backend/core/diskfile"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store"
	"holdfast/sync/enrol"
	"holdfast/sync/generation"
)

// Rejoined is the result of Rejoin.
type Rejoined struct {
	Cluster    string `json:"cluster"`
	Generation string `json:"generation"`
	Aside      string `json:"aside"`              // the folder with everything that the node held before
	Files      int    `json:"files"`              // attachments copied from that folder
	Recovery   string `json:"recovery,omitempty"` // of the new folder, where the old one was encrypted; it is shown once
}

// RejoinFile exists in a data folder while its node rejoins, so that an interrupted rejoin can be resumed.
const RejoinFile = "rejoin.json"

// FolderAsidePrefix starts the name of the folder that receives everything a node held before it rejoined.
const FolderAsidePrefix = "before-"

// rejoinProgress is the content of RejoinFile.
type rejoinProgress struct {
	Aside string `json:"aside"` // the folder inside the data folder that receives the old content
	Moved bool   `json:"moved"` // all of the old content has been moved
	Named string `json:"named"` // the node's name
}

// rejoiner holds the state of one call of Rejoin.
type rejoiner struct {
	config   Config
	folder   *datafolder.Folder // stays locked
	invite   string
	report   func(message i18n.Text)
	progress rejoinProgress
	result   Rejoined
}

// Rejoin enrols a node again that a recovery left behind or whose data is damaged, using an invite for a node. It first waits until a
// node of the cluster holds everything that only this one had, and calls report with the progress; if ctx ends before that, nothing has
// changed. It then sets the old content aside inside the data folder, deleting only the pre-upgrade copy, joins as a new device with an
// empty store, and revokes the old device. It can be repeated after a failure. Faults: fault.InUse, fault.Invalid (not an invite for a
// node), fault.Conflict (this node was not left behind), and those of joining.
func Rejoin(ctx context.Context, c Config, invite string, report func(message i18n.Text)) (Rejoined, error) {
	if err := c.complete("program.Rejoin"); err != nil {
		return Rejoined{}, err
	}
	r := &rejoiner{config: c, folder: &c.Folder, invite: invite, report: report}
	err := r.run(ctx)
	return r.result, err
}

// run validates the invite, hands over the node's data, sets it aside and joins again. It skips the steps that RejoinFile shows as
// done.
func (r *rejoiner) run(ctx context.Context) error {
	parsed, err := enrol.ParseInvite(r.invite)
	if err != nil {
		return err
	}
	if parsed.Role != enrol.Node {
		return fault.New(
			fault.Invalid, "program.Rejoin",
			i18n.T("recovery.desktopInvite", "This is an invitation for a desktop. Create one for a node: holdfast invite --role node."),
		)
	}
	raw, err := os.ReadFile(r.folder.Path(RejoinFile))
	if err == nil {
		err = json.Unmarshal(raw, &r.progress)
	}
	if errors.Is(err, fs.ErrNotExist) {
		err = r.handOver(ctx, parsed)
	}
	if err == nil {
		err = r.moveContentAside()
	}
	if err != nil {
		return err
	}
	return r.join(ctx)
}

// handOver runs the old node until the cluster holds all of its data. It then deletes the pre-upgrade copy, and saves the node's name and
// the name of the folder for the old content in RejoinFile.
func (r *rejoiner) handOver(ctx context.Context, invite enrol.Invite) error {
	const op = "program.Rejoin"
	p, err := r.config.StartNode(ctx, r.config.Listen)
	if fault.Is(err, fault.InUse) {
		return fault.Wrap(
			err, fault.InUse, op, i18n.T("recovery.rejoinInUse", "Holdfast is running on this data folder. Close it, then rejoin."),
		)
	}
	if err != nil {
		return err
	}
	if err := r.awaitHandover(ctx, p, invite); err != nil {
		return closeWithError(p, err)
	}
	replica := p.Cluster().Replica()
	if row, known := replica.Tables.Row(record.ID(replica.Trust.Device().ID())); known {
		r.progress.Named = row.Title
	}
	if err := errors.Join(p.Close(), upgrade.RemoveCopy(r.folder.Dir)); err != nil { // the pre-upgrade copy belongs to the old device
		return err
	}
	r.progress.Aside = FolderAsidePrefix + r.folder.Wall().UTC().Format("20060102T150405.000")
	return r.saveProgress()
}

// closeWithError closes p and returns err joined with the result.
func closeWithError(p Program, err error) error { return errors.Join(err, p.Close()) }

// awaitHandover waits until the cluster holds all of the old node's data, or the node turns out to be revoked, and meanwhile dials the
// invite's addresses and reports progress. It fails with fault.Conflict if the device is not a node of the invite's cluster, or is
// undamaged and still in sync with it. It fails with fault.Unavailable if ctx ends.
func (r *rejoiner) awaitHandover(ctx context.Context, p Program, invite enrol.Invite) error {
	const op = "program.Rejoin"
	changes := p.Changes(ctx)
	redialTicker := time.NewTicker(redialInterval)
	defer redialTicker.Stop()
	lastMessage, redial, belonged, damaged := "", true, false, false
	for {
		s := p.Cluster()
		switch {
		case s == nil:
			return fault.New(
				fault.Conflict, op, i18n.T("recovery.noSite", "This device does not belong to a site. Join one with holdfast node --join."),
			)
		case s.Replica().Trust.Membership().Cluster != invite.Cluster:
			return fault.New(
				fault.Conflict, op,
				i18n.T(
					"recovery.inviteOtherCluster",
					"The invitation is for a different cluster from the one that this node belonged to. Nothing was changed.",
				),
			)
		case !s.Replica().IsNode():
			return fault.New(
				fault.Conflict, op,
				i18n.T(
					"recovery.isDesktop",
					"This device is a desktop, and desktops do not need to rejoin after a recovery. Start Holdfast, and it will catch up automatically.",
				),
			)
		case s.IsHandoverComplete():
			return nil
		case s.Status().Revoked: // no peer accepts its data any more
			r.report(i18n.T("recovery.nodeRemoved", "This node was removed from the cluster. Its data stays in its folder."))
			return nil
		}
		if damaged = damaged || s.IsDamaged(); damaged &&
			s.IsCovered() { // even if it has repaired itself meanwhile, the user asked for a fresh start
			return nil
		}
		if belongs := redial && !damaged && s.IsInSyncWith(invite.Addresses); belongs && belonged {
			return fault.New(
				fault.Conflict,
				op,
				i18n.T(
					"recovery.stillAMember",
					"This node still belongs to the cluster and does not need to rejoin. Start it with holdfast node. Nothing was changed.",
				),
			)
		} else if redial {
			belonged = belongs
		}
		if redial && !s.ReachesRecoveredCluster() {
			if err := s.Syncer().Connect(ctx, invite.Addresses...); err != nil && ctx.Err() == nil {
				r.folder.Log.Info("no device answered at the invitation's addresses", "error", err)
			}
		}
		if now := s.HandoverProgress(); now.String() != lastMessage {
			lastMessage = now.String()
			r.report(now)
		}
		redial = false
		select {
		case <-ctx.Done():
			return fault.Wrap(
				ctx.Err(),
				fault.Unavailable,
				op,
				i18n.T(
					"recovery.handoverIncomplete",
					"The recovered cluster does not have all of this node's data yet. Nothing was changed. Run the command again to continue the handover.",
				),
			)
		case <-changes:
		case <-redialTicker.C:
			redial = true
		}
	}
}

// redialInterval is how often a rejoining node dials the addresses of its invite. Those that it knows itself may be dead.
const redialInterval = 2 * time.Second

// CheckRejoinFinished fails with fault.Conflict if a rejoin in the folder was interrupted before the node had joined again. A new site
// must not be created there while the old data still has to be moved out of the folder.
func CheckRejoinFinished(folder string) error {
	raw, err := os.ReadFile(filepath.Join(folder, RejoinFile))
	if err != nil {
		return nil // there is no rejoin, or the folder is unusable, which the caller finds out next
	}
	var mark rejoinProgress
	if _, err := os.Stat(filepath.Join(folder, "device", "membership.json")); err == nil && json.Unmarshal(raw, &mark) == nil &&
		mark.Moved {
		return nil // the remaining steps do not prevent the node from working
	}
	return fault.New(
		fault.Conflict,
		"program.Open",
		i18n.T(
			"recovery.rejoinInterrupted",
			"This node was interrupted while rejoining its cluster. Run holdfast rejoin on the folder {{.folder}} again. It will resume where it stopped, and no data is lost.",
			"folder", folder,
		),
	)
}

// saveProgress writes RejoinFile, from which an interrupted rejoin resumes.
func (r *rejoiner) saveProgress() error {
	raw, err := json.Marshal(r.progress)
	if err != nil {
		return err
	}
	return diskfile.Replace(r.folder.Path(RejoinFile), raw, 0o600)
}

// moveContentAside moves the data folder's content into one subfolder, except for the settings, RejoinFile and folders that were set aside
// earlier. It only renames, and starts with the device's identity. It saves its completion in the rejoin progress, so that a later attempt
// moves nothing.
func (r *rejoiner) moveContentAside() error {
	const op = "program.Rejoin"
	aside := r.folder.Path(r.progress.Aside)
	r.result.Aside = aside
	if r.progress.Moved {
		return nil
	}
	failed := func(err error) error {
		return fault.Wrap(
			err,
			diskfile.Code(err),
			op,
			i18n.T(
				"recovery.moveFailed",
				"Some of this node's data could not be moved to {{.folder}}. Check the permissions there, then rejoin. No data is lost.",
				"folder", aside,
			),
		)
	}
	if err := os.MkdirAll(aside, 0o700); err != nil {
		return failed(err)
	}
	entries, err := os.ReadDir(r.folder.Dir)
	if err != nil {
		return failed(err)
	}
	names := []string{"device"}
	for _, entry := range entries {
		if name := entry.Name(); name != "device" && name != RejoinFile && name != "settings.json" &&
			!strings.HasPrefix(name, FolderAsidePrefix) {
			names = append(names, name)
		}
	}
	for _, name := range names {
		if err := diskfile.Rename(r.folder.Path(name), filepath.Join(aside, name)); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return failed(err)
		}
		r.config.AfterStep(name + " set aside")
	}
	r.progress.Moved = true
	err = errors.Join(diskfile.SyncFolder(aside), diskfile.SyncFolder(r.folder.Dir))
	if err == nil {
		err = r.saveProgress()
	}
	return err
}

// join enrols this computer as a new device unless an earlier attempt did, copies the old attachments, revokes the old device and
// removes RejoinFile.
func (r *rejoiner) join(ctx context.Context) error {
	r.config.AfterStep("set aside")
	listen := r.config.Listen
	if listen == "" || listen == cluster.DefaultListen {
		listen = r.formerListenAddress()
	}
	p, err := r.config.StartNode(ctx, listen)
	if err != nil {
		return err
	}
	if p.Cluster() == nil {
		wasEncrypted, err := vault.Exists(r.result.Aside)
		if err == nil {
			r.result.Recovery, err = p.Join(ctx, api.JoinOptions{Invite: r.invite, Device: r.progress.Named, Encrypt: wasEncrypted})
		}
		if err != nil {
			return closeWithError(p, err)
		}
	}
	r.config.AfterStep("joined")
	s := p.Cluster()
	r.result.Cluster, r.result.Generation = s.Replica().Trust.Membership().ClusterName,
		generation.Name(s.Replica().Generations.Generation())
	before := r.formerFolder()
	if err = before.Unlock(before.Keys); err == nil {
		err = before.LoadDevice()
	}
	if err == nil {
		err = r.copyAttachments(ctx, before, s.Replica().Store)
	}
	if err == nil {
		r.config.AfterStep("files taken along")
		err = r.revokeFormerDevice(ctx, s.Replica(), before.Device.ID())
	}
	if err = closeWithError(p, err); err != nil {
		return err
	}
	r.config.AfterStep("retired")
	return os.Remove(r.folder.Path(RejoinFile))
}

// formerFolder returns the subfolder into which the rejoin moved the node's old data, as a data folder of its own. It does not unlock it.
func (r *rejoiner) formerFolder() *datafolder.Folder {
	former := *r.folder
	former.Dir = r.result.Aside
	return &former
}

// formerListenAddress returns the address that the node had, so that peers find it again, or cluster.DefaultListen if that is unknown.
func (r *rejoiner) formerListenAddress() string {
	at, err := r.formerFolder().LoadPlace()
	if err != nil || at.Listen == "" {
		return cluster.DefaultListen
	}
	return at.Listen
}

// copyAttachments copies the attachments of the old, unlocked folder into the new store, which saves downloading them, and counts them in
// r.result.Files.
func (r *rejoiner) copyAttachments(ctx context.Context, p *datafolder.Folder, into *store.Store) (err error) {
	from, err := store.Open(ctx, p.StoreConfig(r.config.Kinds))
	if err != nil {
		return datafolder.ExplainWrongKey(err)
	}
	defer func() { err = errors.Join(err, from.Close()) }()
	return from.Blobs().Each(ctx, func(hash record.Hash) error {
		if into.Blobs().Has(hash) {
			return nil
		}
		file, err := from.Blobs().Open(hash)
		if fault.Is(err, fault.NotFound) {
			return nil // it is damaged, and comes from the other nodes
		}
		if err != nil {
			return err
		}
		defer file.Close()
		_, _, err = into.Blobs().Put(ctx, file)
		if fault.Is(err, fault.Forbidden) {
			return nil // it has been erased since
		}
		r.result.Files++
		return err
	})
}
