package httpapi

import (
	"cmp"
	"context"

	"holdfast/backend/core/fault"
	"holdfast/backend/engine/policy"
	"holdfast/backend/itsm/update"
	"holdfast/backend/itsm/update/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// VerifiedUpdate is the content of a manifest whose signature is valid.
type VerifiedUpdate struct {
	ID       string                  `json:"id"`
	Version  string                  `json:"version"`
	Packages []service.UpdatePackage `json:"packages"`
}

// UpdateChunk is a part of a package.
type UpdateChunk struct {
	Offset int64  `json:"offset"`
	Data   []byte `json:"data" doc:"at most 256 KiB, base64"`
}

type chunkInput struct {
	web.ByID
	Body UpdateChunk
}

// verify checks everything that can be checked before the packages are uploaded, and saves nothing.
func (h routes) verify(ctx context.Context, r *site.ReadContext, in *web.Body[service.UpdateRequest]) (VerifiedUpdate, error) {
	signed := in.Body.Signed()
	device, keysErr := h.installer.Device()
	manifest, manifestErr := update.ParseManifest(signed.Manifest)
	if err := cmp.Or(
		site.CheckPermission(r.Services, policy.ClusterManage), r.Desk.Features().Require(service.Op, service.Feature),
		keysErr, manifestErr, signed.Verify(device.Keys),
	); err != nil {
		return VerifiedUpdate{}, err
	}
	if existing := r.Cache.Get(signed.RecordID()); existing != nil && update.IsWithdrawn(existing) {
		return VerifiedUpdate{}, fault.New(fault.Conflict, service.Op, service.WithdrawalIsFinal)
	}
	verified := VerifiedUpdate{ID: signed.RecordID().String(), Version: manifest.Version}
	for _, p := range manifest.Packages {
		verified.Packages = append(verified.Packages, service.UpdatePackage(p))
	}
	return verified, nil
}

// uploadChunk appends to an upload that belongs to no record yet, so that a wrong package leaves no update behind.
func uploadChunk(ctx context.Context, r *site.ReadContext, in *chunkInput) (site.Upload, error) {
	id, err := site.ParseID(in.ID)
	if err := cmp.Or(site.CheckPermission(r.Services, policy.ClusterManage), err); err != nil {
		return site.Upload{}, err
	}
	r.Files.MarkTransient(id)
	received, err := r.Files.AppendUpload(ctx, id, in.Body.Offset, in.Body.Data)
	return site.Upload{Item: in.ID, Received: received}, err
}

// add saves an update once its signature and all uploads are verified. For a known manifest, it adds the missing packages and replaces
// the signature.
func (h routes) add(ctx context.Context, r *site.ReadContext, in *web.Body[service.UpdateRequest]) (VerifiedUpdate, error) {
	verified, err := h.verify(ctx, r, in)
	if err != nil {
		return verified, err
	}
	files, err := service.FinishUploads(ctx, r, verified.Packages, in.Body.Uploads)
	if err != nil {
		return verified, err
	}
	state, err := service.SaveManifest(ctx, r, verified.Version, in.Body.Signed())
	if err != nil {
		return verified, err
	}
	saved, _ := update.Read(state)
	for _, p := range saved.Packages {
		if file, uploaded := files[p.Target]; uploaded && !saved.Has(p) {
			if _, err := r.Desk.Attach(ctx, r.Actor, state.ID, file); err != nil {
				return verified, err
			}
		}
	}
	return verified, nil
}
