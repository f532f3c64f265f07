package workspace

import (
	"cmp"
	"context"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/go-webauthn/webauthn/webauthn"

	"holdfast/app/gateway/signin"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/access"
	accessservice "holdfast/backend/itsm/access/service"
	"holdfast/backend/itsm/connection"
	"holdfast/backend/itsm/people"
)

// attemptCookie ties an OIDC or passkey sign-in in progress to the browser that began it.
const attemptCookie = "holdfast_attempt"

// commitWait is how long a sign-in waits for the leader's decision.
const commitWait = 5 * time.Second

var (
	errTooManyAttempts = refusal{signin.TooManyAttempts}
	errNoRole          = refusal{i18n.T(
		"workspace.noRole", "Your account has no agent or approver role in Holdfast. Ask an administrator if you need one.",
	)}
	errNotLinked = refusal{i18n.T(
		"workspace.notLinked", "Holdfast cannot safely tell whose account this is. Ask an administrator for a setup link.",
	)}
)

// attempt is a sign-in in progress.
type attempt struct {
	provider string // the secrets of an OIDC sign-in
	next     string // the page to open after an OIDC sign-in
	link     string // the token of the setup link that an OIDC sign-in uses up
	passkey  *webauthn.SessionData
}

// beginAttempt remembers a sign-in in progress for this browser.
func (v *visit) beginAttempt(a attempt) {
	v.setCookie(attemptCookie, v.workspace.attempts.Issue(a, v.now))
}

// takeAttempt returns this browser's sign-in in progress, or the zero value. Each can be taken once, so no response can be replayed.
func (v *visit) takeAttempt() attempt {
	a, _ := v.workspace.attempts.Redeem(v.cookie(attemptCookie), v.now)
	v.setCookie(attemptCookie, "")
	return a
}

// admit starts a session for an authenticated person, who may be nil, and returns the page to open: next, or the portal for anybody without
// an agent or approver role. The browser's earlier session ends and the token is always new, which prevents session fixation.
func (v *visit) admit(person *record.State, method record.ID, next string) (string, error) {
	if v.isWithdrawn(method) || v.records.Err() != nil {
		return "", cmp.Or[error](v.records.Err(), refusal{i18n.T(
			"workspace.methodRevoked", "This sign-in method has been revoked. Ask an administrator for a new setup link.",
		)})
	}
	v.workspace.sessions.end(v.sessionToken())
	switch {
	case accessservice.MayUseBrowser(v.records.Desk(), person):
		v.setCookie(sessionCookie, v.workspace.sessions.start(v.committedSite, person.ID, method))
		v.node.Log.Info("a person signed in to browser access", "person", person.ID)
		return next, nil
	case accessservice.ActivePortal(v.records) != nil:
		return access.PortalPath + "sign-in?no-role=1", nil
	}
	return "", errNoRole
}

// admitAndRedirect calls admit and redirects to the page that it returns.
func (v *visit) admitAndRedirect(person *record.State, method record.ID, next string) error {
	to, err := v.admit(person, method, next)
	if err == nil {
		v.redirect(v.origin.String() + to)
	}
	return err
}

// save writes system edits and waits up to commitWait for the leader's decision. Neither a timeout nor a parked edit is an error.
func (v *visit) save(drafts ...record.Draft) error {
	ids, err := v.node.Write(v.r.Context(), drafts...)
	v.await(ids)
	return err
}

// await waits up to commitWait for the leader to decide edits, and forgets the records that were read before.
func (v *visit) await(ids []record.EditID) {
	ctx, cancel := context.WithTimeout(v.r.Context(), commitWait)
	defer cancel()
	_ = v.node.Await(ctx, ids) // callers read the outcome from the committed records
	v.records = v.records.Desk().CommittedRecords()
}

// personWith returns the active agent or approver who has a value in a field, ignoring case, or nil. It fails if several have it, or if the
// person's fields cannot be trusted.
func (v *visit) personWith(field, value string) (*record.State, error) {
	found := slices.DeleteFunc(v.records.Find(identity.Person, nil), func(person *record.State) bool {
		return value == "" || !equalFoldASCII(person.Text(field), value) || !accessservice.MayUseBrowser(v.records.Desk(), person)
	})
	if len(found) > 1 || len(found) == 1 && !accessservice.IsSafeToMatch(v.records, found[0]) {
		return nil, errNotLinked
	}
	return cmp.Or(found...), nil
}

// equalFoldASCII compares without regard to case, but does not let a longer look-alike, such as the Kelvin sign, pass for a letter.
func equalFoldASCII(a, b string) bool { return len(a) == len(b) && strings.EqualFold(a, b) }

// directory returns the connection record of the LDAP directory that checks passwords, or nil.
func (v *visit) directory() *record.State {
	return v.records.Get(v.settings.Ref(access.FieldDirectory))
}

// signInByPassword checks a user name and password against the directory, subject to the rate limits. The person is found by their
// directory id or, if they have none, by the account's email address.
func (v *visit) signInByPassword() error {
	directory, login := v.directory(), strings.TrimSpace(v.r.PostFormValue("login"))
	if !connection.IsActive(directory) {
		return v.signInPage()
	}
	if !v.workspace.limiter.AllowAttempt(v.clientAddress(), login, v.now) {
		return errTooManyAttempts
	}
	entry, reason, err := signin.CheckPassword(v.r.Context(), v.node, directory, login, v.r.PostFormValue("password"))
	if err != nil || entry == nil {
		return cmp.Or[error](err, refusal{reason})
	}
	v.workspace.limiter.RefundAttempt(v.clientAddress(), login)
	account := people.DirectoryID(directory.ID, entry.ID)
	person, err := v.personWith(identity.FieldDirectoryID, account)
	if err == nil && person == nil {
		person, err = v.linkDirectoryAccount(account, entry.Texts[identity.FieldEmail])
	}
	if err != nil {
		return err
	}
	if !accessservice.MaySignIn(v.records, person, directory) {
		return refusal{signin.Unconfirmed}
	}
	return v.admitAndRedirect(person, record.ID{}, v.next())
}

// linkDirectoryAccount finds the agent or approver with an email address, saves the directory account's id on them and returns them, or nil
// if there is none. It refuses a person who already has an account, because the address may have been passed on.
func (v *visit) linkDirectoryAccount(account, address string) (*record.State, error) {
	person, err := v.personWith(identity.FieldEmail, address)
	if err != nil || person == nil {
		return nil, err
	}
	if !accessservice.MaySignIn(v.records, person, v.directory()) {
		return nil, refusal{signin.Unconfirmed}
	}
	if person.Text(identity.FieldDirectoryID) != "" {
		return nil, errNotLinked
	}
	drafts, err := v.records.Desk().UpsertDrafts(desk.Creation{
		ID: person.ID, Fields: map[string]record.Value{identity.FieldDirectoryID: record.Text(account)},
	})
	if err != nil {
		return nil, err
	}
	return person, v.save(drafts...)
}

// provider returns the OIDC provider of browser access.
func (v *visit) provider() signin.Provider {
	return signin.Provider{Node: v.node, Settings: v.settings, RedirectURL: v.origin.String() + access.SignInPath + "callback"}
}

// providerRefusal logs an OIDC failure and returns what to tell the visitor.
func (v *visit) providerRefusal(err error) error {
	v.node.Log.Warn("single sign-on to browser access failed", "error", err)
	return refusal{signin.ProviderFailure(err)}
}

// redirectToProvider starts an OIDC sign-in. If the path has the token of a setup link, the account will be linked through it.
func (v *visit) redirectToProvider() error {
	if !v.workspace.limiter.AllowAddress(v.clientAddress(), v.now) {
		return errTooManyAttempts
	}
	address, secrets, err := v.provider().Begin(v.r.Context())
	if err != nil {
		return v.providerRefusal(err)
	}
	v.beginAttempt(attempt{provider: secrets, next: v.next(), link: v.r.PathValue("token")})
	http.Redirect(v.w, v.r, address, http.StatusSeeOther)
	return nil
}

// providerCallback completes an OIDC sign-in. People are identified by their linked account. One that is not linked yet is linked through a
// setup link, or by an address that the provider has verified.
func (v *visit) providerCallback() error {
	a := v.takeAttempt()
	user, err := v.provider().Finish(v.r.Context(), a.provider, v.r.URL.Query())
	if err != nil {
		return v.providerRefusal(err)
	}
	v.workspace.limiter.RefundAddress(v.clientAddress())
	method := cmp.Or(slices.DeleteFunc(v.records.Find(access.KindSignInMethod, nil), func(method *record.State) bool {
		return method.Text(access.FieldMethodType) != access.MethodAccount ||
			method.Text(access.FieldCredential) != user.Account
	})...)
	switch {
	case method != nil && a.link != "":
		return refusal{i18n.T("workspace.alreadyLinked", "This work account is already linked. Sign in with it, or use another account.")}
	case method != nil:
	case a.link != "":
		if method, err = v.useLink(a.link, access.MethodAccount, cmp.Or(user.Email, user.Login), user.Account); err != nil {
			return err
		}
	default:
		return v.signInByAddress(user, a.next)
	}
	return v.admitAndRedirect(v.records.Get(method.Ref(identity.FieldPerson)), method.ID, a.next)
}

// signInByAddress links an OIDC account to the agent or approver with its address, and signs them in. It refuses an address that is not
// verified, and a person who already has another account at the same provider. If nobody has the address, it redirects to the portal, or
// fails if there is none.
func (v *visit) signInByAddress(user signin.Claims, next string) error {
	person, err := v.personWith(identity.FieldEmail, cmp.Or(user.Email, user.Login))
	if err != nil {
		return err
	}
	if person == nil {
		return v.admitAndRedirect(nil, record.ID{}, next)
	}
	issuer, _, _ := strings.Cut(user.Account, " ")
	isAtIssuer := func(method *record.State) bool {
		return strings.HasPrefix(method.Text(access.FieldCredential), issuer+" ")
	}
	if !user.HasVerifiedEmail() || slices.ContainsFunc(accessservice.FindSignInMethods(v.records, person.ID), isAtIssuer) {
		return errNotLinked
	}
	draft, method, err := v.records.Desk().CreationDraft(desk.Actor{}, desk.Creation{
		Kind: access.KindSignInMethod, Action: desk.ActionUpsert, Fields: map[string]record.Value{
			trait.FieldTitle: record.Text(user.Email), identity.FieldPerson: record.Ref(person.ID),
			access.FieldMethodType: record.Text(access.MethodAccount), access.FieldCredential: record.Text(user.Account),
		},
	})
	if err == nil {
		err = v.save(draft)
	}
	if err != nil {
		return err
	}
	return v.admitAndRedirect(person, method, next)
}
