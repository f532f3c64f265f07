package httpapi

import (
	"context"
	"io"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/itsm/update"
	"holdfast/backend/itsm/update/selfupdate"
	updateservice "holdfast/backend/itsm/update/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// UpdateResult says what an installation or its reversal did, and what the user must do next.
type UpdateResult selfupdate.Result

// download requests this device's package, whatever its policy for attachments says.
func (h routes) download(ctx context.Context, r *site.ReadContext, in *web.ByID) (updateservice.UpdatePackage, error) {
	u, err := updateservice.FindUpdate(ctx, r, in.ID)
	if err != nil {
		return updateservice.UpdatePackage{}, err
	}
	p, err := h.installer.PackageOf(u)
	if err != nil {
		return updateservice.UpdatePackage{}, err
	}
	return updateservice.UpdatePackage(p), r.Files.Fetch(p.Hash())
}

type installInput struct {
	web.ByID
	Anyway bool `query:"anyway" doc:"install it even if a node runs an older version"`
}

// install needs no permission, because the route is local and installs only what a trusted key has signed.
// If the package is not complete, it requests it and fails.
func (h routes) install(ctx context.Context, r *site.ReadContext, in *installInput) (UpdateResult, error) {
	u, err := updateservice.FindUpdate(ctx, r, in.ID)
	if err != nil {
		return UpdateResult{}, err
	}
	devices, err := r.Sync.Devices(ctx)
	if err != nil {
		return UpdateResult{}, err
	}
	result, err := h.installer.Install(ctx, u, func(p update.Package) (io.ReadCloser, error) {
		if nodes := updateservice.NodesToAwait(devices, r.Device.String(), u.Version); len(nodes) > 0 && !in.Anyway {
			return nil, fault.New(fault.Conflict, updateservice.Op, i18n.Join(" ", updateservice.WaitingMessage(nodes), i18n.T(
				"update.anywayHint", "If they have been upgraded or you cannot wait, run “holdfast update install --anyway”.",
			)))
		}
		if err := r.Files.Fetch(p.Hash()); err != nil {
			return nil, err
		}
		if status, message := updateservice.TransferStatus(r, p); status != updateservice.Ready {
			return nil, fault.New(fault.Unavailable, updateservice.Op, message)
		}
		return r.Files.Open(p.Hash())
	})
	return UpdateResult(result), err
}

func (h routes) revert(ctx context.Context, _ *site.ReadContext, _ *web.None) (UpdateResult, error) {
	result, err := h.installer.Revert(ctx)
	return UpdateResult(result), err
}
