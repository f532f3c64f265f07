package site

import (
	"context"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/desk/membership"
	"holdfast/backend/engine/record"
)

// IssuedCredential is a phone, link, sign-in method, token, sign-in code or device that got its access through a device.
type IssuedCredential struct {
	ID     string    `json:"id"`
	Label  i18n.Text `json:"label"`
	Person *Ref      `json:"person,omitempty" doc:"whom it lets in"`
}

// ListIssuedCredentials returns what would be revoked together with a device if it were lost, as far as this device knows.
func ListIssuedCredentials(r *ReadContext, id string) ([]IssuedCredential, error) {
	device, err := record.ParseDevice(id)
	if err != nil {
		return nil, err
	}
	list := []IssuedCredential{}
	for _, module := range r.Extensions.All {
		if module.IssuedCredentials != nil {
			list = append(list, module.IssuedCredentials(r, device)...)
		}
	}
	return list, r.Cache.Err()
}

// NoteIssued records with which credential a request made an edit that issued another one. The edit is saved, so the request must not
// fail. Without the note, the new credential is revoked with any of its author's.
func NoteIssued(ctx context.Context, d *desk.Desk, edit record.Origin) {
	principal, _ := PrincipalFrom(ctx)
	_ = membership.NoteIssued(context.WithoutCancel(ctx), d, edit, principal.Credential)
}

// noteIssuedCredentials calls NoteIssued for those of a request's saved drafts that issue a credential.
func noteIssuedCredentials(ctx context.Context, d *desk.Desk, saved []record.Draft, ids []record.EditID) {
	for i := range min(len(saved), len(ids)) {
		if membership.IssuesCredential(d, saved[i].Mutations) {
			NoteIssued(ctx, d, record.Origin{Edit: ids[i], Author: saved[i].Author})
		}
	}
}
