package httpapi

import (
	"cmp"
	"context"
	"net/http"
	"strings"

	"holdfast/app/api"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/format/markdown"
	"holdfast/backend/itsm/integration/mailcontent"
	integrationservice "holdfast/backend/itsm/integration/service"
)

// MailSignature is what stands below the user's replies in emails.
type MailSignature struct {
	Text    string `json:"text" doc:"Markdown; empty if the default is used"`
	Default string `json:"default" doc:"the default, as plain text in the user's language"`
	HTML    string `json:"html" doc:"the signature in use"`
}

// MailSignatureRequest sets the user's signature.
type MailSignatureRequest struct {
	Text string `json:"text" maxLength:"2000" doc:"Markdown; empty for the default"`
}

// registerSignature adds the routes that read and set the user's email signature.
func (s routes) registerSignature(router *api.Router) {
	api.Handle(
		router, http.MethodGet, "/mail/signature", "signature", "Get the user's email signature",
		api.WithReadContext(s.Server, getSignature),
	)
	api.Handle(
		router, http.MethodPut, "/mail/signature", "set-signature", "Set the user's email signature",
		api.WithReadContext(s.Server, putSignature),
	)
}

func getSignature(ctx context.Context, r *api.ReadContext, _ *api.None) (MailSignature, error) {
	me, err := r.Find(ctx, identity.Person, r.Actor.Person.String())
	if err != nil {
		return MailSignature{}, err
	}
	return signatureView(ctx, r, me, me.Text(identity.FieldSignature)), nil
}

func putSignature(ctx context.Context, r *api.ReadContext, in *api.Body[MailSignatureRequest]) (MailSignature, error) {
	me, err := r.Find(ctx, identity.Person, r.Actor.Person.String())
	if err != nil {
		return MailSignature{}, err
	}
	text := strings.TrimSpace(in.Body.Text)
	var value record.Value
	if text != "" {
		value = record.Text(text)
	}
	if text != me.Text(identity.FieldSignature) {
		_, err = r.Edit(ctx, me.ID, "edit", me.SetMutation(identity.FieldSignature, value))
	}
	return signatureView(ctx, r, me, text), err
}

// signatureView describes a person's signature, which is the default one if text is empty.
func signatureView(ctx context.Context, r *api.ReadContext, me *record.State, text string) MailSignature {
	mailbox := ""
	if sending := integrationservice.SendingMailbox(r.Cache); sending != nil {
		mailbox = sending.Text(trait.FieldTitle)
	}
	standard := mailcontent.DefaultSignature(api.RequestLocale(ctx), me.Text(identity.FieldTitle), mailbox)
	return MailSignature{Text: text, Default: markdown.Unescape(standard), HTML: r.Markdown.HTML(cmp.Or(text, standard))}
}
