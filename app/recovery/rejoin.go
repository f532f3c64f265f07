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
	"holdfast/app/cluster"
	"holdfast/app/datafolder"
	"holdfast/app/upgrade"
	"holdfast/app/vault"
	"holdfast/backend/core/diskfile"
	"holdfast/backend/core/fault"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store"
	"holdfast/sync/enrol"
	"holdfast/sync/generation"
)

// Rejoined says what came of a node's return.
type Rejoined struct {
	Cluster    string `json:"cluster"`
	Generation string `json:"generation"`
	Aside      string `json:"aside"`              // the folder with everything that the node held before
	Files      int    `json:"files"`              // attached files that were taken along
	Recovery   string `json:"recovery,omitempty"` // of the new folder, where the old one was encrypted; it is shown once
}

// RejoinFile lies in a data folder while its node joins again, so that an interrupted return is gone on with.
const RejoinFile = "rejoin.json"

// FolderAsidePrefix begins the name of the folder that everything goes to which a node held before it joined again.
const FolderAsidePrefix = "before-"

// rejoinMark is its content.
type rejoinMark struct {
	Aside string `json:"aside"` // the folder, inside the data folder, that what was there goes to
	Moved bool   `json:"moved"` // all of it has gone there
	Named string `json:"named"` // what the node is called
}

// rejoining is one call of Rejoin.
type rejoining struct {
	config Config
	folder *datafolder.Folder // stays locked
	invite string
	told   func(sentence string)
	mark   rejoinMark
	done   Rejoined
}

// Rejoin lets a node join again with an invite for a node: one that a recovery of its cluster left behind, or whose data is damaged. First it waits until a
// node of the cluster holds everything that only this one had; told hears how that stands. Then all that it held is set aside in its data folder, which nothing
// is ever removed from, and it joins as a new device with an empty store. When ctx ends before that, nothing has changed. It can be repeated after a failure.
// Faults: fault.InUse, fault.Invalid (an invite for something else), fault.Conflict (this is no node that was left behind), those of joining.
func Rejoin(ctx context.Context, c Config, invite string, told func(sentence string)) (Rejoined, error) {
	if err := c.complete("program.Rejoin"); err != nil {
		return Rejoined{}, err
	}
	r := &rejoining{config: c, folder: &c.Folder, invite: invite, told: told}
	err := r.run(ctx)
	return r.done, err
}

func (r *rejoining) run(ctx context.Context) error {
	parsed, err := enrol.ParseInvite(r.invite)
	if err != nil {
		return err
	}
	if parsed.Role != enrol.Node {
		return fault.New(fault.Invalid, "program.Rejoin", "This is an invite for a desktop. Make one for a node: holdfast invite --role node.")
	}
	raw, err := os.ReadFile(r.folder.Path(RejoinFile))
	if err == nil {
		err = json.Unmarshal(raw, &r.mark)
	}
	if errors.Is(err, fs.ErrNotExist) {
		err = r.handOver(ctx, parsed)
	}
	if err == nil {
		err = r.setAside()
	}
	if err != nil {
		return err
	}
	return r.join(ctx)
}

// handOver opens the node as it is, waits until everything of it is in the recovered cluster, and decides where it is set aside.
func (r *rejoining) handOver(ctx context.Context, invite enrol.Invite) error {
	const op = "program.Rejoin"
	p, err := r.config.StartNode(ctx, r.config.Listen)
	if fault.Is(err, fault.InUse) {
		return fault.Wrap(err, fault.InUse, op, "Holdfast runs on this data folder. Close it, then let it join again.")
	}
	if err != nil {
		return err
	}
	if err := r.awaitHandedOver(ctx, p, invite); err != nil {
		return closedAfter(p, err)
	}
	replica := p.Cluster().Replica()
	if row, known := replica.Tables.Row(record.ID(replica.Trust.Device().ID())); known {
		r.mark.Named = row.Title
	}
	if err := errors.Join(p.Close(), upgrade.Drop(r.folder.Dir)); err != nil { // the copy is of the device that it was
		return err
	}
	r.mark.Aside = FolderAsidePrefix + r.folder.Wall().UTC().Format("20060102T150405.000")
	return r.remember()
}

func closedAfter(p Program, err error) error { return errors.Join(err, p.Close()) }

func (r *rejoining) awaitHandedOver(ctx context.Context, p Program, invite enrol.Invite) error {
	const op = "program.Rejoin"
	changes := p.Changes(ctx)
	again := time.NewTicker(callTick)
	defer again.Stop()
	said, call, belonged, damaged := "", true, false, false
	for {
		s := cluster.Handover{Service: p.Cluster()}
		switch {
		case s.Service == nil:
			return fault.New(fault.Conflict, op, "This device belongs to no site. Let it join with holdfast node --join.")
		case s.Replica().Trust.Membership().Cluster != invite.Cluster:
			return fault.New(fault.Conflict, op, "The invite is of another cluster than the one that this node was left behind by. Nothing was changed.")
		case !s.Replica().IsNode():
			return fault.New(fault.Conflict, op, "This device is a desktop. A recovery leaves no desktop behind: start Holdfast, and it goes on by itself.")
		case s.IsComplete():
			return nil
		case s.Status().ShutOut: // nobody takes anything from it any more
			r.told("This node was taken out of the group. What it holds stays in its folder.")
			return nil
		}
		if damaged = damaged || s.IsDamaged(); damaged &&
			s.IsCovered() { // it may have healed itself meanwhile; whoever asks for a new beginning gets one
			return nil
		}
		if belongs := call && !damaged && s.IsInSyncWith(invite.Addresses); belongs && belonged {
			return fault.New(
				fault.Conflict,
				op,
				"No recovery has left this node behind: it belongs to the cluster as it is. Start it with holdfast node; nothing was changed.",
			)
		} else if call {
			belonged = belongs
		}
		if call && !s.ReachesRecoveredCluster() {
			if err := s.Syncer().Call(ctx, invite.Addresses...); err != nil && ctx.Err() == nil {
				r.folder.Log.Info("nobody answered at the addresses of the invite", "error", err)
			}
		}
		if now := s.Progress(); now != said {
			said = now
			r.told(now)
		}
		call = false
		select {
		case <-ctx.Done():
			return fault.Wrap(
				ctx.Err(),
				fault.Unavailable,
				op,
				"The recovered cluster does not hold everything yet that this node has. Nothing was changed; start it again, so that it goes on handing over.",
			)
		case <-changes:
		case <-again.C:
			call = true
		}
	}
}

// callTick is how often a node that joins again looks for the recovered cluster at the addresses of its invite: its own may lead nowhere any more.
const callTick = 2 * time.Second

// CheckRejoinFinished refuses the folder of a node that was interrupted as it joined again: whoever began anew in it would be in the way of what is still to be set
// aside.
func CheckRejoinFinished(folder string) error {
	raw, err := os.ReadFile(filepath.Join(folder, RejoinFile))
	if err != nil {
		return nil // there is none, or the folder cannot be used at all, which is told next
	}
	var mark rejoinMark
	if _, err := os.Stat(filepath.Join(folder, "device", "membership.json")); err == nil && json.Unmarshal(raw, &mark) == nil && mark.Moved {
		return nil // what is left to do does not keep it from working
	}
	return fault.New(
		fault.Conflict,
		"program.Open",
		"This node was interrupted while it joined its cluster again. Run holdfast rejoin on the folder "+folder+" once more; it goes on where it was, and nothing is lost.",
	)
}

func (r *rejoining) remember() error {
	raw, err := json.Marshal(r.mark)
	if err != nil {
		return err
	}
	return diskfile.Replace(r.folder.Path(RejoinFile), raw, 0o600)
}

// setAside moves everything but this device's settings into one folder below the data folder: renames on one disk, the identity first.
func (r *rejoining) setAside() error {
	const op = "program.Rejoin"
	aside := r.folder.Path(r.mark.Aside)
	r.done.Aside = aside
	if r.mark.Moved {
		return nil
	}
	failed := func(err error) error {
		return fault.Wrap(
			err,
			diskfile.Code(err),
			op,
			"What this node held could not all be set aside in "+aside+". Check the permissions there, then let it join again: nothing is lost.",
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
		if name := entry.Name(); name != "device" && name != RejoinFile && name != "settings.json" && !strings.HasPrefix(name, FolderAsidePrefix) {
			names = append(names, name)
		}
	}
	for _, name := range names {
		if err := diskfile.Rename(r.folder.Path(name), filepath.Join(aside, name)); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return failed(err)
		}
		r.config.AfterStep(name + " set aside")
	}
	r.mark.Moved = true
	err = errors.Join(diskfile.SyncFolder(aside), diskfile.SyncFolder(r.folder.Dir))
	if err == nil {
		err = r.remember()
	}
	return err
}

// join enrols this computer as a new device and takes along the files that are here already.
func (r *rejoining) join(ctx context.Context) error {
	r.config.AfterStep("set aside")
	listen := r.config.Listen
	if listen == "" || listen == cluster.DefaultListen {
		listen = r.listened()
	}
	p, err := r.config.StartNode(ctx, listen)
	if err != nil {
		return err
	}
	if p.Cluster() == nil {
		locked, err := vault.Exists(r.done.Aside)
		if err == nil {
			r.done.Recovery, err = p.Join(ctx, api.Joining{Invite: r.invite, Device: r.mark.Named, Encrypt: locked})
		}
		if err != nil {
			return closedAfter(p, err)
		}
	}
	r.config.AfterStep("joined")
	s := p.Cluster()
	r.done.Cluster, r.done.Generation = s.Replica().Trust.Membership().ClusterName, generation.Name(s.Replica().Book.Generation())
	before := r.formerFolder()
	if err = before.Unlock(before.Keys); err == nil {
		err = before.LoadDevice()
	}
	if err == nil {
		err = r.takeFiles(ctx, before, s.Replica().Store)
	}
	if err == nil {
		r.config.AfterStep("files taken along")
		err = r.retire(ctx, s.Replica(), before.Device.ID())
	}
	if err = closedAfter(p, err); err != nil {
		return err
	}
	r.config.AfterStep("retired")
	return os.Remove(r.folder.Path(RejoinFile))
}

// formerFolder returns what was set aside as a data folder of its own, still locked.
func (r *rejoining) formerFolder() *datafolder.Folder {
	former := *r.folder
	former.Dir = r.done.Aside
	return &former
}

// listened gives the address that the node had, so that others find it again.
func (r *rejoining) listened() string {
	at, err := r.formerFolder().LoadPlace()
	if err != nil || at.Listen == "" {
		return cluster.DefaultListen
	}
	return at.Listen
}

// takeFiles copies the attached files out of this data folder, which was set aside and is unlocked: they need not travel again.
func (r *rejoining) takeFiles(ctx context.Context, p *datafolder.Folder, into *store.Store) (err error) {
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
			return nil // the cluster has removed it for good since
		}
		r.done.Files++
		return err
	})
}
