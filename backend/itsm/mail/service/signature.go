package service

import (
	"cmp"
	"context"
	"strings"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/format/markdown"
	connectionservice "holdfast/backend/itsm/connection/service"
	"holdfast/backend/itsm/mail/mailcontent"
	"holdfast/backend/site"
)

// MailSignature is what stands below the user's replies in emails.
type MailSignature struct {
	Text    string `json:"text" doc:"Markdown; empty if the default is used"`
	Default string `json:"default" doc:"the default, as plain text in the user's language"`
	HTML    string `json:"html" doc:"the signature in use"`
}

func GetSignature(ctx context.Context, r *site.ReadContext) (MailSignature, error) {
	me, err := r.Find(ctx, identity.Person, r.Actor.Person.String())
	if err != nil {
		return MailSignature{}, err
	}
	return SignatureView(ctx, r, me, me.Text(identity.FieldSignature)), nil
}

// SignatureView describes a person's signature, which is the default one if text is empty.
func SignatureView(ctx context.Context, r *site.ReadContext, me *record.State, text string) MailSignature {
	mailbox := ""
	if sending := connectionservice.SendingMailbox(r.Cache); sending != nil {
		mailbox = sending.Text(trait.FieldTitle)
	}
	standard := mailcontent.DefaultSignature(site.RequestLocale(ctx), me.Text(identity.FieldTitle), mailbox)
	return MailSignature{Text: text, Default: markdown.Unescape(standard), HTML: r.Markdown.HTML(cmp.Or(text, standard))}
}

// MailSignatureRequest sets the user's signature.
type MailSignatureRequest struct {
	Text string `json:"text" maxLength:"2000" doc:"Markdown; empty for the default"`
}

func PutSignature(ctx context.Context, r *site.ReadContext, in *MailSignatureRequest) (MailSignature, error) {
	me, err := r.Find(ctx, identity.Person, r.Actor.Person.String())
	if err != nil {
		return MailSignature{}, err
	}
	text := strings.TrimSpace(in.Text)
	if text != me.Text(identity.FieldSignature) {
		_, err = r.Edit(ctx, me.ID, "edit", me.SetMutation(identity.FieldSignature, record.Text(text)))
	}
	return SignatureView(ctx, r, me, text), err
}
