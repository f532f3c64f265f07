package httpapi

import (
	"context"
	"net/http"
	"strings"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	integrationservice "holdfast/backend/itsm/integration/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// MailSignatureRequest sets the user's signature.
type MailSignatureRequest struct {
	Text string `json:"text" maxLength:"2000" doc:"Markdown; empty for the default"`
}

// registerSignature adds the routes that read and set the user's email signature.
func (s routes) registerSignature(router *web.Router) {
	web.Handle(
		router, http.MethodGet, "/mail/signature", "signature", "Get the user's email signature",
		web.WithoutInput(s.Server, integrationservice.GetSignature),
	)
	web.Handle(
		router, http.MethodPut, "/mail/signature", "set-signature", "Set the user's email signature",
		web.WithBody(s.Server, putSignature),
	)
}

func putSignature(ctx context.Context, r *site.ReadContext, in *MailSignatureRequest) (integrationservice.MailSignature, error) {
	me, err := r.Find(ctx, identity.Person, r.Actor.Person.String())
	if err != nil {
		return integrationservice.MailSignature{}, err
	}
	text := strings.TrimSpace(in.Text)
	var value record.Value
	if text != "" {
		value = record.Text(text)
	}
	if text != me.Text(identity.FieldSignature) {
		_, err = r.Edit(ctx, me.ID, "edit", me.SetMutation(identity.FieldSignature, value))
	}
	return integrationservice.SignatureView(ctx, r, me, text), err
}
