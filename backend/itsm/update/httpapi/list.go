package httpapi

import (
	"cmp"
	"context"
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/itsm/update"
	updateservice "holdfast/backend/itsm/update/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// SoftwareUpdates describes this device's installation and all updates, the highest version first.
type SoftwareUpdates struct {
	Version       string                         `json:"version" doc:"of the running program"`
	Target        string                         `json:"target" doc:"the package that this device needs, such as linux-amd64-deb"`
	Packaged      bool                           `json:"packaged" doc:"an installer or a package manager installs updates"`
	RestartNeeded bool                           `json:"restartNeeded" doc:"the program on disk is not the one that is running"`
	CanRevert     bool                           `json:"canRevert"`
	Keys          []string                       `json:"keys" doc:"the ids of the signing keys that this device trusts"`
	KeysError     i18n.Text                      `json:"keysError,omitzero"`
	Updates       []updateservice.SoftwareUpdate `json:"updates"`
}

// list responds even if the keys cannot be read, in which case it trusts none.
func (h routes) list(ctx context.Context, r *site.ReadContext, _ *web.None) (SoftwareUpdates, error) {
	device, err := h.installer.Device()
	list := SoftwareUpdates{
		Version: cmp.Or(update.VersionNumber(device.Version), device.Version), Target: device.Target,
		Packaged: h.installer.IsPackaged(), RestartNeeded: h.installer.NeedsRestart(), CanRevert: h.installer.CanRevert(),
		Keys: []string{}, Updates: []updateservice.SoftwareUpdate{},
	}
	if err != nil {
		list.KeysError = fault.MessageOf(err)
	}
	for _, key := range device.Keys {
		list.Keys = append(list.Keys, update.KeyID(key.ID()))
	}
	for _, state := range r.Cache.Find(update.Kind, nil) {
		if u, valid := updateservice.ReadUpdate(r, state); valid {
			view := updateservice.Describe(r, state, u, device)
			if view.Status == updateservice.Ready && h.installer.AwaitsRestart(u.Version) {
				view.Status, view.Message = update.Installed, i18n.T("update.awaitsRestart", "This version runs once you restart Holdfast.")
			}
			list.Updates = append(list.Updates, view)
		}
	}
	slices.SortFunc(list.Updates, func(a, b updateservice.SoftwareUpdate) int {
		return cmp.Or(update.CompareVersions(b.Version, a.Version), b.Added.Compare(a.Added))
	})
	return list, updateservice.MarkWaiting(ctx, r, list.Updates)
}
