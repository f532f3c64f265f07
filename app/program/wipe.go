package program

import (
	"encoding/json"
	"errors"
	"io/fs"
	"os"
	"slices"
	"strings"
	"time"

	"holdfast/app/api"
	"holdfast/app/cluster"
	"holdfast/app/datafolder"
	"holdfast/app/projection"
	"holdfast/app/recovery"
	"holdfast/app/upgrade"
	"holdfast/backend/core/diskfile"
	"holdfast/backend/core/fault"
	"holdfast/backend/engine/config"
)

// wiped is what stays behind in a folder whose data was removed.
type wiped struct {
	At      time.Time `json:"at"`
	Cluster string    `json:"cluster"`
	Done    bool      `json:"done"`
}

// wipedFile lies in a folder whose data is to be removed, and says afterwards that it was.
const wipedFile = "wiped.json"

// siteParts are the parts of the data folder that belong to a site; the settings are the person's own. The device's folder goes last: it holds what opens the
// others.
var siteParts = []string{
	"search",
	projection.SnapshotFolder,
	figuresFile,
	draftsFolder,
	"incoming",
	"bundles",
	cluster.BackupTrialFolder,
	"raft",
	"store",
	"configuration.git",
	"configuration" + config.KeptEnding,
	endingName,
	endedName,
	recovery.RejoinFile,
	upgrade.Folder,
	"device",
}

// asideParts begin the names of what a recovery or a return has set aside in the data folder: records lie there too.
var asideParts = []string{datafolder.RaftLogAsidePrefix, recovery.FolderAsidePrefix, upgrade.AsideBegins}

// wipe leaves the site and removes its data. What a crash leaves undone is done at the next start, before anything is opened.
func (p *Program) wipe() {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.site == nil {
		return
	}
	site := p.site
	p.site = nil
	mark := wiped{At: p.config.Wall().UTC(), Cluster: site.replica.Trust.Membership().ClusterName}
	if err := errors.Join(p.markWiped(mark), site.close(), p.completeWipe(mark)); err != nil {
		p.config.Log.Error("the data of this device could not all be removed; the rest is removed at the next start", "error", err)
	}
	p.changes.Send(api.ChangeEvent{IDs: []string{}, Kinds: []string{}, Sync: true, Config: true})
}

// finishWipe goes on with what an interrupted wipe left.
func (p *Program) finishWipe() error {
	mark, found := p.wipedMark()
	if !found || mark.Done {
		return nil
	}
	return p.completeWipe(mark)
}

func (p *Program) completeWipe(mark wiped) error {
	if err := p.removeSite(); err != nil {
		return err
	}
	mark.Done = true
	return p.markWiped(mark)
}

func (p *Program) markWiped(mark wiped) error {
	raw, err := json.Marshal(mark)
	if err != nil {
		return err
	}
	return diskfile.Replace(p.folder.Path(wipedFile), raw, 0o600)
}

func (p *Program) wipedMark() (mark wiped, found bool) {
	raw, err := os.ReadFile(p.folder.Path(wipedFile))
	return mark, err == nil && json.Unmarshal(raw, &mark) == nil
}

// removeSite deletes the site's parts and gives this computer a new identity.
func (p *Program) removeSite() error {
	const op = "program.removeSite"
	parts, err := p.setAside()
	if err != nil {
		return fault.Wrap(
			err,
			fault.ReadOnly,
			op,
			"The data of this device was to be removed, but the folder "+p.config.Data+" cannot be read. Delete it yourself.",
		)
	}
	for _, part := range append(parts, siteParts...) {
		if err := os.RemoveAll(p.folder.Path(part)); err != nil {
			return fault.Wrap(err, fault.ReadOnly, op, "The data of this device was to be removed, but "+p.folder.Path(part)+" cannot be deleted. Delete it yourself.")
		}
	}
	if err := os.MkdirAll(p.folder.Path("device"), 0o700); err != nil {
		return fault.Wrap(err, fault.ReadOnly, op, "The data folder cannot be written. Choose another with --data, or change its permissions.")
	}
	p.folder.Key = nil
	if err := p.drafts.Reopen(nil); err != nil {
		return err
	}
	return p.folder.LoadDevice()
}

// setAside names what was set aside in the data folder.
func (p *Program) setAside() ([]string, error) {
	entries, err := os.ReadDir(p.config.Data)
	var names []string
	for _, entry := range entries {
		if slices.ContainsFunc(asideParts, func(begins string) bool { return strings.HasPrefix(entry.Name(), begins) }) {
			names = append(names, entry.Name())
		}
	}
	return names, err
}

// Wiped says when and by whom the data of this folder was removed; "" when it never was, or when a site was entered since.
func (p *Program) Wiped() string {
	mark, found := p.wipedMark()
	if !found {
		return ""
	}
	return "An administrator of " + mark.Cluster + " shut this device out and had its data removed from it on " + mark.At.Format(
		"2 January 2006, 15:04 UTC",
	) + "."
}

// forgetWipe lets a folder begin again.
func (p *Program) forgetWipe() error {
	if err := os.Remove(p.folder.Path(wipedFile)); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return fault.Wrap(
			err,
			fault.ReadOnly,
			"program.forgetWipe",
			"The data folder cannot be written. Choose another with --data, or change its permissions.",
		)
	}
	return nil
}
