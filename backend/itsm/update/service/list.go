package service

import (
	"cmp"
	"context"
	"slices"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/update"
	"holdfast/backend/site"
	"holdfast/backend/site/operations"
)

// SoftwareUpdate is an update as this device sees it.
type SoftwareUpdate struct {
	ID       string          `json:"id"`
	Version  string          `json:"version"`
	Notes    string          `json:"notes,omitempty" doc:"only of a verified update that is not withdrawn"`
	AddedBy  *site.Ref       `json:"addedBy,omitempty"`
	Added    time.Time       `json:"added"`
	Status   update.Status   `json:"status" enum:"ready,downloading,available,waiting,untrusted,withdrawn,installed,older,unsuitable"`
	Message  i18n.Text       `json:"message" doc:"explains the status"`
	Packages []UpdatePackage `json:"packages" doc:"those that were added"`
}

// UpdatePackage is the program or installer for one target.
type UpdatePackage update.Package

// Ready and Downloading replace update.Available once this device has or has requested its package.
const (
	Ready       update.Status = "ready"
	Downloading update.Status = "downloading"
)

// Waiting replaces Ready and update.Available on a desktop while a node runs an older version.
const Waiting update.Status = "waiting"

// DeviceLister lists the enrolled devices with their versions.
type DeviceLister interface {
	Devices(ctx context.Context) ([]operations.Device, error)
}

// markWaiting gives the status Waiting to the offered updates that the nodes do not run yet.
func markWaiting(ctx context.Context, r *site.ReadContext, cluster DeviceLister, updates []SoftwareUpdate) error {
	for i := range updates {
		u := &updates[i]
		if u.Status != Ready && u.Status != update.Available {
			continue
		}
		devices, err := cluster.Devices(ctx)
		if err != nil {
			return err
		}
		if nodes := nodesToAwait(devices, r.Device.String(), u.Version); len(nodes) > 0 {
			u.Status, u.Message = Waiting, waitingMessage(nodes)
		}
	}
	return nil
}

// readUpdate is update.Read, except that a tentative edit from a peer, which no leader has checked, cannot hide a committed withdrawal.
func readUpdate(r *site.ReadContext, state *record.State) (update.Update, bool) {
	u, valid := update.Read(state)
	records := r.Desk.CommittedRecords()
	if committed := records.Get(state.ID); committed != nil && update.IsWithdrawn(committed) {
		u.Withdrawn = true
	}
	if err := records.Err(); err != nil {
		r.Cache.Fail(err)
		return update.Update{}, false
	}
	return u, valid
}

// Describe returns an update with its status on a device.
func Describe(r *site.ReadContext, state *record.State, u update.Update, device update.Device) SoftwareUpdate {
	view := SoftwareUpdate{
		ID: state.ID.String(), Version: u.Version, AddedBy: r.Ref(state.Created.Author), Added: state.Created.When().Time(),
		Packages: []UpdatePackage{},
	}
	view.Status, view.Message = u.StatusOn(device)
	if view.Status != update.Untrusted && view.Status != update.Withdrawn { // unverified notes could talk somebody into trusting a key
		view.Notes = u.Notes
	}
	if own, _ := u.PackageFor(device.Target); view.Status == update.Available {
		view.Status, view.Message = transferStatus(r, own)
	}
	for _, p := range u.Packages {
		if u.Has(p) {
			view.Packages = append(view.Packages, UpdatePackage(p))
		}
	}
	return view
}

// transferStatus says how far a package has come on its way to this device.
func transferStatus(r *site.ReadContext, p update.Package) (update.Status, i18n.Text) {
	file := r.Files.Status(p.Hash())
	switch file.State {
	case site.FileHere:
		return Ready, i18n.T("update.ready", "The signature is valid, and the package is on this device.")
	case site.FileElsewhere:
		return update.Available, i18n.T("update.notDownloaded", "The signature is valid. The package has not been downloaded yet.")
	}
	return Downloading, i18n.T(
		"update.downloading",
		"{{.percent}}% of the package has arrived. Keep Holdfast connected to another device, or import an offline bundle with attachments.",
		"percent", file.Received*100/p.Size,
	)
}

// SoftwareUpdates describes this device's installation and all updates, the highest version first.
type SoftwareUpdates struct {
	Version       string           `json:"version" doc:"of the running program"`
	Target        string           `json:"target" doc:"the package that this device needs, such as linux-amd64-deb"`
	Packaged      bool             `json:"packaged" doc:"an installer or a package manager installs updates"`
	RestartNeeded bool             `json:"restartNeeded" doc:"the program on disk is not the one that is running"`
	CanRevert     bool             `json:"canRevert"`
	Keys          []string         `json:"keys" doc:"the ids of the signing keys that this device trusts"`
	KeysError     i18n.Text        `json:"keysError,omitzero"`
	Updates       []SoftwareUpdate `json:"updates"`
}

// List succeeds even if the keys cannot be read, in which case it trusts none.
func (up Updater) List(ctx context.Context, r *site.ReadContext, cluster DeviceLister) (SoftwareUpdates, error) {
	device, err := up.Installer.Device()
	list := SoftwareUpdates{
		Version: cmp.Or(update.VersionNumber(device.Version), device.Version), Target: device.Target,
		Packaged: up.Installer.IsPackaged(), RestartNeeded: up.Installer.NeedsRestart(), CanRevert: up.Installer.CanRevert(),
		Keys: []string{}, Updates: []SoftwareUpdate{},
	}
	if err != nil {
		list.KeysError = fault.MessageOf(err)
	}
	for _, key := range device.Keys {
		list.Keys = append(list.Keys, update.KeyID(key.ID()))
	}
	for _, state := range r.Cache.Find(update.Kind, nil) {
		if u, valid := readUpdate(r, state); valid {
			view := Describe(r, state, u, device)
			if view.Status == Ready && up.Installer.AwaitsRestart(u.Version) {
				view.Status, view.Message = update.Installed, i18n.T("update.awaitsRestart", "This version runs once you restart Holdfast.")
			}
			list.Updates = append(list.Updates, view)
		}
	}
	slices.SortFunc(list.Updates, func(a, b SoftwareUpdate) int {
		return cmp.Or(update.CompareVersions(b.Version, a.Version), b.Added.Compare(a.Added))
	})
	return list, markWaiting(ctx, r, cluster, list.Updates)
}
