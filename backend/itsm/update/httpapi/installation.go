package httpapi

import (
	"context"
	"io"

	"holdfast/app/api"
	"holdfast/app/selfupdate"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/itsm/update"
)

// UpdateResult says what an installation or its reversal did, and what the user must do next.
type UpdateResult selfupdate.Result

// findUpdate reads an update from the store, so that a withdrawal counts as soon as it has arrived. An invalid record yields an update
// without a signature, which no device installs.
func findUpdate(ctx context.Context, r *api.ReadContext, id string) (update.Update, error) {
	state, err := r.Find(ctx, update.Kind, id)
	if err != nil {
		return update.Update{}, err
	}
	u, _ := readUpdate(r, state)
	return u, nil
}

// download requests this device's package, whatever its policy for attachments says.
func (h routes) download(ctx context.Context, r *api.ReadContext, in *api.ByID) (UpdatePackage, error) {
	u, err := findUpdate(ctx, r, in.ID)
	if err != nil {
		return UpdatePackage{}, err
	}
	p, err := h.installer.PackageOf(u)
	if err != nil {
		return UpdatePackage{}, err
	}
	return UpdatePackage(p), r.Files.Fetch(p.Hash())
}

type installInput struct {
	api.ByID
	Anyway bool `query:"anyway" doc:"install it even if a node runs an older version"`
}

// install needs no permission, because the route is local and installs only what a trusted key has signed.
// If the package is not complete, it requests it and fails.
func (h routes) install(ctx context.Context, r *api.ReadContext, in *installInput) (UpdateResult, error) {
	u, err := findUpdate(ctx, r, in.ID)
	if err != nil {
		return UpdateResult{}, err
	}
	devices, err := r.Sync.Devices(ctx)
	if err != nil {
		return UpdateResult{}, err
	}
	result, err := h.installer.Install(ctx, u, func(p update.Package) (io.ReadCloser, error) {
		if nodes := nodesToAwait(devices, r.Device.String(), u.Version); len(nodes) > 0 && !in.Anyway {
			return nil, fault.New(fault.Conflict, op, i18n.Join(" ", waitingMessage(nodes), i18n.T(
				"update.anywayHint", "If they have been upgraded or you cannot wait, run “holdfast update install --anyway”.",
			)))
		}
		if err := r.Files.Fetch(p.Hash()); err != nil {
			return nil, err
		}
		if status, message := transferStatus(r, p); status != Ready {
			return nil, fault.New(fault.Unavailable, op, message)
		}
		return r.Files.Open(p.Hash())
	})
	return UpdateResult(result), err
}

func (h routes) revert(ctx context.Context, _ *api.ReadContext, _ *api.None) (UpdateResult, error) {
	result, err := h.installer.Revert(ctx)
	return UpdateResult(result), err
}
