package service

import (
	"context"
	"io"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/itsm/update"
	"holdfast/backend/itsm/update/selfupdate"
	"holdfast/backend/site"
)

// findUpdate reads an update from the store, so that a withdrawal counts as soon as it has arrived. An invalid record yields an update
// without a signature, which no device installs.
func findUpdate(ctx context.Context, r *site.ReadContext, id string) (update.Update, error) {
	state, err := r.Find(ctx, update.Kind, id)
	if err != nil {
		return update.Update{}, err
	}
	u, _ := readUpdate(r, state)
	return u, nil
}

// Updater holds the operations that depend on this device's installation.
type Updater struct{ Installer *selfupdate.Installer }

// Download requests this device's package, whatever its policy for attachments says.
func (up Updater) Download(ctx context.Context, r *site.ReadContext, id string) (UpdatePackage, error) {
	u, err := findUpdate(ctx, r, id)
	if err != nil {
		return UpdatePackage{}, err
	}
	p, err := up.Installer.PackageOf(u)
	if err != nil {
		return UpdatePackage{}, err
	}
	return UpdatePackage(p), r.Files.Fetch(p.Hash())
}

// UpdateResult says what an installation or its reversal did, and what the user must do next.
type UpdateResult selfupdate.Result

// Install needs no permission, because the route is local and installs only what a trusted key has signed.
// If the package is not complete, it requests it and fails.
func (up Updater) Install(ctx context.Context, r *site.ReadContext, cluster DeviceLister, id string, anyway bool) (UpdateResult, error) {
	u, err := findUpdate(ctx, r, id)
	if err != nil {
		return UpdateResult{}, err
	}
	devices, err := cluster.Devices(ctx)
	if err != nil {
		return UpdateResult{}, err
	}
	result, err := up.Installer.Install(ctx, u, func(p update.Package) (io.ReadCloser, error) {
		if nodes := nodesToAwait(devices, r.Device.String(), u.Version); len(nodes) > 0 && !anyway {
			return nil, fault.New(fault.Conflict, Op, i18n.Join(" ", waitingMessage(nodes), i18n.T(
				"update.anywayHint", "If they have been upgraded or you cannot wait, run “holdfast update install --anyway”.",
			)))
		}
		if err := r.Files.Fetch(p.Hash()); err != nil {
			return nil, err
		}
		if status, message := transferStatus(r, p); status != Ready {
			return nil, fault.New(fault.Unavailable, Op, message)
		}
		return r.Files.Open(p.Hash())
	})
	return UpdateResult(result), err
}

func (up Updater) Revert(ctx context.Context, _ *site.ReadContext) (UpdateResult, error) {
	result, err := up.Installer.Revert(ctx)
	return UpdateResult(result), err
}
