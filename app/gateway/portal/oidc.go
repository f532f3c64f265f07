package portal

import (
	"cmp"
	"net/http"

	"holdfast/app/gateway/signin"
	"holdfast/backend/engine/identity"
	"holdfast/backend/format/mail"
)

// provider returns the portal's OIDC provider.
func (v *visit) provider() signin.Provider {
	return signin.Provider{Node: v.node, Settings: v.settings, RedirectURL: v.baseURL() + "sign-in/callback"}
}

// showProviderError logs an OIDC failure and shows the sign-in page with a message.
func (v *visit) showProviderError(err error) error {
	v.node.Log.Warn("single sign-on to the portal failed", "error", err)
	return v.rejectSignIn(signin.ProviderFailure(err))
}

// redirectToProvider starts an OIDC sign-in: it stores its secrets in a cookie and redirects to the provider.
func (v *visit) redirectToProvider() error {
	address, pending, err := v.provider().Begin(v.r.Context())
	if err != nil {
		return v.showProviderError(err)
	}
	v.setSignedCookie(providerCookie, pending, signin.Window)
	http.Redirect(v.w, v.r, address, http.StatusSeeOther)
	return nil
}

// providerCallback completes an OIDC sign-in. People are identified by their account. The first time they are matched by address, which
// they confirm through a mailed link unless the provider has verified it. An unknown address outside the organisation's domains is refused.
func (v *visit) providerCallback() error {
	pending := v.signedCookie(providerCookie)
	v.setSignedCookie(providerCookie, "", 0)
	user, err := v.provider().Finish(v.r.Context(), pending, v.r.Form)
	if err != nil {
		return v.showProviderError(err)
	}
	book, err := v.node.AddressBook()
	address := cmp.Or(mail.Addresses(cmp.Or(user.Email, user.Login))...).Email
	stranger := book.ByAddress(address) == nil && !v.isOwnDomain(address) // a provider may have accounts for anybody in the world
	switch {
	case err != nil:
		return err
	case book[user.Account] != nil, !stranger && user.HasVerifiedEmail():
		return v.startSession(mail.Address{Name: user.Name, Email: address}, identity.FieldSignInID, user.Account)
	case stranger || v.mailbox() == nil:
		return v.rejectSignIn(unknownVisitor)
	case !v.allowSignInAttempt(address):
		return v.signInPage()
	}
	v.setSignedCookie(claimCookie, address+" "+user.Account, signin.Window)
	return v.sendLink(address)
}
