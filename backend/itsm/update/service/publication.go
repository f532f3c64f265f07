package service

import (
	"cmp"
	"context"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/policy"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/update"
	"holdfast/backend/site"
)

// UpdateRequest is a signed manifest with its packages.
type UpdateRequest struct {
	Manifest  []byte            `json:"manifest" doc:"the content of the manifest file, base64"`
	Signature []byte            `json:"signature" doc:"the content of its .minisig file, base64"`
	Uploads   map[string]string `json:"uploads,omitempty" doc:"for adding: the UUID under which each package was uploaded, by target"`
}

func (in UpdateRequest) Signed() update.Signed {
	return update.Signed{Manifest: in.Manifest, Signature: in.Signature}
}

// CancelUpload discards what was uploaded of a package.
func CancelUpload(_ context.Context, r *site.ReadContext, idText string) (site.Upload, error) {
	id, err := site.ParseID(idText)
	if err := cmp.Or(site.CheckPermission(r.Services, policy.ClusterManage), err); err != nil {
		return site.Upload{}, err
	}
	return site.Upload{Item: idText}, r.Files.AbandonUpload(id)
}

// finishUploads checks each upload against the manifest's size and hash, and returns the attachments by target.
func finishUploads(
	ctx context.Context, r *site.ReadContext, packages []UpdatePackage, uploads map[string]string,
) (map[string]attachment.File, error) {
	files := map[string]attachment.File{}
	for _, listed := range packages {
		p := update.Package(listed)
		if uploads[p.Target] == "" {
			continue
		}
		id, err := site.ParseID(uploads[p.Target])
		if err != nil {
			return nil, err
		}
		hash, err := r.Files.FinishUpload(ctx, id, p.Size, p.Hash())
		if fault.Is(err, fault.Corrupt) || fault.Is(err, fault.Conflict) {
			return nil, cmp.Or(r.Files.AbandonUpload(id), p.MismatchError())
		}
		if err != nil {
			return nil, err
		}
		files[p.Target] = attachment.File{ID: id, Blob: hash, Name: p.File, Size: p.Size, Media: attachment.OctetStream}
	}
	if len(files) == 0 {
		return nil, fault.New(fault.Invalid, Op, i18n.T(
			"update.noUploads", "None of the manifest's packages was found. Provide at least one of them, under its original file name.",
		))
	}
	return files, nil
}

// saveManifest creates the manifest's record, or gives the existing one this signature.
func saveManifest(ctx context.Context, r *site.ReadContext, version string, signed update.Signed) (*record.State, error) {
	state, err := r.Desk.Create(ctx, r.Actor, desk.Creation{ID: signed.RecordID(), Kind: update.Kind, Fields: map[string]record.Value{
		trait.FieldTitle: record.Text("Holdfast " + version), update.FieldManifest: signed.Value(),
	}})
	if err != nil || state.Shown(update.FieldManifest).Equal(signed.Value()) {
		return state, err
	}
	replacement := state.SetMutation(update.FieldManifest, signed.Value())
	return r.Desk.Edit(ctx, r.Actor, desk.Intent{Record: state.ID, Mutations: []record.Mutation{replacement}})
}

// Withdraw stops every device that learns of it from installing an update.
func Withdraw(ctx context.Context, r *site.ReadContext, id string) (site.RecordView, error) {
	state, err := r.Find(ctx, update.Kind, id)
	if err != nil {
		return site.RecordView{}, err
	}
	withdrawal := state.SetMutation(update.FieldWithdrawn, record.Flag(true))
	return r.RecordResponse(r.Desk.Edit(ctx, r.Actor, desk.Intent{Record: state.ID, Mutations: []record.Mutation{withdrawal}}))
}

// UploadChunk appends to an upload that belongs to no record yet, so that a wrong package leaves no update behind.
func UploadChunk(ctx context.Context, r *site.ReadContext, idText string, offset int64, data []byte) (site.Upload, error) {
	id, err := site.ParseID(idText)
	if err := cmp.Or(site.CheckPermission(r.Services, policy.ClusterManage), err); err != nil {
		return site.Upload{}, err
	}
	r.Files.MarkTransient(id)
	received, err := r.Files.AppendUpload(ctx, id, offset, data)
	return site.Upload{Item: idText, Received: received}, err
}

// VerifiedUpdate is the content of a manifest whose signature is valid.
type VerifiedUpdate struct {
	ID       string          `json:"id"`
	Version  string          `json:"version"`
	Packages []UpdatePackage `json:"packages"`
}

// Verify checks everything that can be checked before the packages are uploaded, and saves nothing.
func (up Updater) Verify(ctx context.Context, r *site.ReadContext, in *UpdateRequest) (VerifiedUpdate, error) {
	signed := in.Signed()
	device, keysErr := up.Installer.Device()
	manifest, manifestErr := update.ParseManifest(signed.Manifest)
	if err := cmp.Or(site.CheckPermission(r.Services, policy.ClusterManage), keysErr, manifestErr, signed.Verify(device.Keys)); err != nil {
		return VerifiedUpdate{}, err
	}
	if existing := r.Cache.Get(signed.RecordID()); existing != nil && update.IsWithdrawn(existing) {
		return VerifiedUpdate{}, fault.New(fault.Conflict, Op, WithdrawalIsFinal)
	}
	verified := VerifiedUpdate{ID: signed.RecordID().String(), Version: manifest.Version}
	for _, p := range manifest.Packages {
		verified.Packages = append(verified.Packages, UpdatePackage(p))
	}
	return verified, nil
}

// Add saves an update once its signature and all uploads are verified. For a known manifest, it adds the missing packages and replaces
// the signature.
func (up Updater) Add(ctx context.Context, r *site.ReadContext, in *UpdateRequest) (VerifiedUpdate, error) {
	verified, err := up.Verify(ctx, r, in)
	if err != nil {
		return verified, err
	}
	files, err := finishUploads(ctx, r, verified.Packages, in.Uploads)
	if err != nil {
		return verified, err
	}
	state, err := saveManifest(ctx, r, verified.Version, in.Signed())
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
