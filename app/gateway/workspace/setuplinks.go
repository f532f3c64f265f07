package workspace

import (
	"net/http"
	"strings"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/access"
	accessservice "holdfast/backend/itsm/access/service"
)

var errLinkInvalid = refusal{i18n.T(
	"workspace.linkInvalid",
	"This setup link has expired, has been used, or has not reached the server yet. Try again shortly, or ask for a new one.",
)}

// nameRunesMax limits the name that a person gives a passkey or a phone.
const nameRunesMax = 100

// shortenName trims a name and cuts it to nameRunesMax.
func shortenName(typed string) string {
	name := []rune(strings.TrimSpace(typed))
	return string(name[:min(len(name), nameRunesMax)])
}

// committedLink returns the committed link that a token opens, or nil. It waits for a link that was made a moment ago.
func (v *visit) committedLink(token string, opens func(string, *record.State, time.Time) bool) *record.State {
	id := access.TokenRecord(token)
	if opens(token, v.records.Desk().Records().Get(id), v.now) {
		var pending []record.EditID
		for _, edit := range v.node.Store.PendingOf(id) {
			pending = append(pending, edit.ID)
		}
		v.await(pending)
	}
	if link := v.records.Get(id); opens(token, link, v.now) && !accessservice.HasLapsed(v.records, link) && !v.isWithdrawn(id) {
		return link
	}
	return nil
}

// openLink returns the committed setup link with a token, and its person.
func (v *visit) openLink(token string) (link, person *record.State, err error) {
	if link = v.committedLink(token, access.OpensLink); link == nil {
		return nil, nil, errLinkInvalid
	}
	if person = v.records.Get(link.Ref(identity.FieldPerson)); !accessservice.MayUseBrowser(v.records.Desk(), person) {
		return nil, nil, errNoRole
	}
	return link, person, nil
}

// setupPage shows what a setup link can add. Opening it does not use the link up, because mail scanners open every link.
func (v *visit) setupPage() error {
	_, person, err := v.openLink(v.r.PathValue("token"))
	if err != nil {
		return err
	}
	return v.render(http.StatusOK, "setup", page{Person: person.Text(identity.FieldTitle)})
}

// linkProviderAccount starts the OIDC sign-in that links an account through a setup link. Only a click on the setup page may start it:
// otherwise another website could link its visitor's account to somebody else.
func (v *visit) linkProviderAccount() error {
	if v.r.Header.Get("Sec-Fetch-Site") != "same-origin" {
		v.redirect(access.SignInPath)
		return nil
	}
	if _, _, err := v.openLink(v.r.PathValue("token")); err != nil {
		return err
	}
	return v.redirectToProvider()
}

// credentialMutations turn a link into a sign-in method. They build on the unused link, so the leader discards their edit if another node
// was faster.
func credentialMutations(link *record.State, methodType, name, credential string) []record.Mutation {
	return []record.Mutation{
		link.SetMutation(access.FieldMethodType, record.Text(methodType)),
		link.SetMutation(access.FieldCredential, record.Text(credential)), link.SetMutation(trait.FieldTitle, record.Text(name)),
	}
}

// useLink turns a setup link into a sign-in method, and returns it once it is committed.
func (v *visit) useLink(token, methodType, name, credential string) (*record.State, error) {
	link, _, err := v.openLink(token)
	if err != nil {
		return nil, err
	}
	err = v.save(desk.SystemDraft(link.Space, desk.ActionUpsert, credentialMutations(link, methodType, name, credential)))
	if err != nil {
		return nil, err
	}
	switch method := v.records.Get(link.ID); {
	case method == nil || method.Text(access.FieldCredential) == "":
		return nil, refusal{i18n.T(
			"workspace.notCommitted", "The sync nodes have not confirmed the new sign-in method yet. Try to sign in with it in a few minutes.",
		)}
	case method.Archived || method.Text(access.FieldCredential) != credential:
		return nil, errLinkInvalid
	default:
		return method, nil
	}
}
