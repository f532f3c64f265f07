package portal

import (
	"cmp"
	"io"
	"net/http"
	"strings"

	"holdfast/app/gateway/signin"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/format/mail"
	"holdfast/backend/format/maillayout"
	"holdfast/backend/itsm/access"
	accessservice "holdfast/backend/itsm/access/service"
	"holdfast/backend/itsm/connection"
	connectionservice "holdfast/backend/itsm/connection/service"
	"holdfast/backend/itsm/mail/mailcontent"
	"holdfast/backend/itsm/people"
	ticketservice "holdfast/backend/itsm/ticket/service"
)

var unknownVisitor = i18n.T("portal.noAccount", "We could not find an active account for you. Please contact the service desk.")

// signInLink is what a mailed link stands for. It holds the page to return to, because a mail app may open it in another browser.
type signInLink struct {
	address, returnPage string
	requestedFrom       string // the IP address for which the attempt was counted
}

// mailbox returns the oldest active mailbox that can send, or nil.
func (v *visit) mailbox() *record.State {
	return connectionservice.SendingMailbox(v.services.Desk.CommittedRecords())
}

// canMailLinks reports whether sign-in by mailed link is enabled and a mailbox can send it.
func (v *visit) canMailLinks() bool {
	return !v.settings.Shown(access.FieldNoLinks).AsFlag() && v.mailbox() != nil
}

// directory returns the connection record of the LDAP directory against which the portal checks passwords, or nil.
func (v *visit) directory() *record.State {
	return v.services.Desk.CommittedRecords().Get(v.settings.Ref(access.FieldDirectory))
}

// requireSignIn redirects to the sign-in page, and remembers the requested page in a cookie. After a form, that page says that nothing was
// sent.
func (v *visit) requireSignIn() error {
	v.setSignedCookie(returnCookie, pageOfRequest(v.r), signin.Window)
	if v.r.Method != http.MethodPost {
		return v.redirect("sign-in")
	}
	// A browser reports a lost connection if the answer interrupts its upload.
	_, _ = io.CopyN(io.Discard, v.r.Body, formBytesMax+filesBytesMax)
	return v.redirect("sign-in?ended=1")
}

// signInPage shows the sign-in methods that are set up: mailed link, directory and OIDC.
func (v *visit) signInPage() error {
	methods := struct{ Mail, Directory, Provider, Agents bool }{
		v.canMailLinks(), connection.IsActive(v.directory()), v.settings.Text(connection.FieldIssuer) != "",
		accessservice.ActiveBrowserAccess(v.services.Desk.CommittedRecords()) != nil,
	}
	return v.render("sign-in", v.Localize(i18n.T("portal.signIn", "Sign in")), methods)
}

// rejectSignIn shows the sign-in page again with an error message.
func (v *visit) rejectSignIn(reason i18n.Text) error {
	v.ErrorMessage = reason
	return v.signInPage()
}

// visitorAddress returns the visitor's IP address. The proxies of browser access count even while that is paused.
func (v *visit) visitorAddress() string {
	return signin.VisitorAddress(v.r, accessservice.ConfiguredBrowserAccess(v.node.Services.Desk.CommittedRecords()))
}

// allowSignInAttempt counts a sign-in attempt and reports whether it is within the rate limits. If not, it sets v.ErrorMessage.
func (v *visit) allowSignInAttempt(name string) bool {
	if !v.portal.limiter.AllowAttempt(v.visitorAddress(), name, v.services.Now()) {
		v.ErrorMessage = signin.TooManyAttempts
	}
	return v.ErrorMessage.IsZero()
}

// requestSignInLink mails a sign-in link, subject to the rate limits, if the address is an active person's or a new one in the
// organisation's domains. Other addresses get no mail but the same response, which therefore does not reveal who is known.
func (v *visit) requestSignInLink() error {
	address := cmp.Or(mail.Addresses(v.FormValue("email"))...).Email
	book, err := v.node.AddressBook()
	switch person := book.ByAddress(address); {
	case err != nil || !v.canMailLinks():
		return cmp.Or[error](err, errPageNotFound)
	case address == "":
		return v.rejectSignIn(i18n.T("portal.invalidEmail", "Please enter a valid email address."))
	case !v.allowSignInAttempt(address):
		return v.signInPage()
	case person == nil && v.isOwnDomain(address), person != nil && identity.IsActive(person):
		return v.sendLink(address)
	}
	return v.withholdLink(address)
}

// withholdLink responds as sendLink does, but sends nothing.
func (v *visit) withholdLink(address string) error {
	if err := v.node.SendNow(v.r.Context(), v.mailbox(), "", "", nil); err != nil {
		return internalError(err)
	}
	return v.linkSentPage(address)
}

// sendLink issues a single-use sign-in link, mails it to the address and shows the confirmation page.
func (v *visit) sendLink(address string) error {
	book, err := v.node.AddressBook()
	if err != nil {
		return err
	}
	mailbox := accessservice.SignInMailbox(v.node.Services.Desk.CommittedRecords(), v.settings, book.ByAddress(address))
	if mailbox == nil {
		return v.withholdLink(address)
	}
	text := v.Localize(i18n.T(
		"portal.signInMail",
		"Use the link below to sign in. It is valid for 15 minutes and can be used once. If you did not request it, you can ignore this email.",
	))
	subject := v.Localize(i18n.T("portal.signInSubject", "Your sign-in link"))
	link := v.portal.links.Issue(signInLink{address, v.signedCookie(returnCookie), v.visitorAddress()}, v.services.Now())
	if err := v.node.SendNow(v.r.Context(), mailbox, address, v.PortalName()+": "+subject, &maillayout.Message{
		Locale: v.Locale, Heading: subject, Sections: []maillayout.Section{{Body: text}}, ShowsAddresses: true,
		Greeting: mailcontent.Greeting(v.Locale, ""), Signature: mailcontent.DefaultSignature(v.Locale, "", v.PortalName()),
		Links: []maillayout.Link{{Label: v.Localize(i18n.T("portal.signIn", "Sign in")), Address: v.baseURL() + "sign-in/link/" + link}},
	}); err != nil {
		return internalError(err)
	}
	return v.linkSentPage(address)
}

// internalError wraps an error that is meant for administrators as fault.Unavailable, so that visitors see only a general message.
func internalError(err error) error {
	return fault.Wrap(
		err, fault.Unavailable, "portal", i18n.T("portal.dependencyFailed", "A server that the portal depends on is unavailable."),
	)
}

// linkSentPage tells the visitor to look for the sign-in link in their mail. Its wording depends only on the address's domain, and so does
// not reveal who is known.
func (v *visit) linkSentPage(address string) error {
	sentence := i18n.T(
		"portal.linkSent", "If your address is registered with us, we have sent a sign-in link to {{.address}}.", "address", address,
	)
	if v.isOwnDomain(address) {
		sentence = i18n.T("portal.linkSentToMember", "We have sent a sign-in link to {{.address}}.", "address", address)
	}
	return v.render("link-sent", v.Localize(i18n.T("portal.linkSentTitle", "Check your email")), map[string]any{
		"Sentence": v.Localize(sentence), "Address": address, "Mail": v.canMailLinks(),
	})
}

// linkPage shows the page that a mailed sign-in link opens. It asks for a click before the single-use link is consumed, because mail
// scanners open every link.
func (v *visit) linkPage() error {
	return v.render("link", v.Localize(i18n.T("portal.signIn", "Sign in")), nil)
}

// signInByLink consumes a mailed link and starts a session for its address. If the link confirms an OIDC sign-in from this browser, it
// also ties that account to the person.
func (v *visit) signInByLink() error {
	link, valid := v.portal.links.Redeem(v.r.PathValue("token"), v.services.Now())
	if !valid {
		return v.rejectSignIn(i18n.T("portal.linkExpired", "This link has expired or has already been used. Please request a new one."))
	}
	address := link.address
	v.portal.limiter.RefundAttempt(link.requestedFrom, address)
	v.returnPage = link.returnPage
	if account, claimed := strings.CutPrefix(v.signedCookie(claimCookie), address+" "); claimed {
		return v.startSession(mail.Address{Email: address}, identity.FieldSignInID, account)
	}
	if !v.canMailLinks() {
		return v.rejectSignIn(i18n.T("portal.linkOtherBrowser", "Please open the link in the browser in which you started signing in."))
	}
	return v.startSession(mail.Address{Email: address}, "", "")
}

// signInByDirectory checks a user name and password against the directory, subject to the rate limits, and starts a session.
func (v *visit) signInByDirectory() error {
	if !connection.IsActive(v.directory()) || !v.allowSignInAttempt(v.FormValue("login")) {
		return v.signInPage()
	}
	entry, reason, err := signin.CheckPassword(v.r.Context(), v.node, v.directory(), v.FormValue("login"), v.r.PostForm.Get("password"))
	if err != nil {
		return internalError(err)
	}
	if entry == nil {
		return v.rejectSignIn(reason)
	}
	v.portal.limiter.RefundAttempt(v.visitorAddress(), v.FormValue("login"))
	user := mail.Address{Name: entry.Texts[identity.FieldTitle], Email: entry.Texts[identity.FieldEmail]}
	return v.startSession(user, identity.FieldDirectoryID, people.DirectoryID(v.directory().ID, entry.ID))
}

// startSession signs in the person whose record has the account in field, or else the person with the verified address, who is created
// if necessary. It stores the account on the person, and the visitor's language if the person has none, so that their mail uses it. It
// then sets the session cookie and redirects. Inactive people and those tied to another account are refused.
func (v *visit) startSession(user mail.Address, field, account string) error {
	book, err := v.node.AddressBook()
	if err != nil {
		return err
	}
	person := book[account]
	if person == nil {
		id, drafts, err := ticketservice.PersonByAddress(v.services.Desk, book, user, desk.ActionPortal)
		if err := v.save(drafts, err); err != nil {
			return err
		}
		person = v.services.Desk.Records().Get(id)
	}
	// the address may have belonged to somebody else before
	if person == nil || !identity.IsActive(person) || cmp.Or(person.Text(field), account) != account {
		return v.rejectSignIn(unknownVisitor)
	}
	vouchers := []*record.State{v.settings}
	if field == identity.FieldDirectoryID {
		vouchers = append(vouchers, v.directory())
	}
	if !accessservice.MaySignIn(v.node.Services.Desk.CommittedRecords(), person, vouchers...) {
		return v.rejectSignIn(signin.Unconfirmed)
	}
	fields := map[string]record.Value{}
	if field != "" {
		fields[field] = record.Text(account)
	}
	if locale := v.preferredLocale(); person.Text(identity.FieldLanguage) == "" && !locale.IsZero() && locale.Tag() != i18n.PseudoTag {
		fields[identity.FieldLanguage] = record.Text(locale.Tag())
	}
	if len(fields) > 0 {
		if err := v.save(v.services.Desk.UpsertDrafts(desk.Creation{ID: person.ID, Fields: fields})); err != nil {
			return err
		}
	}
	if err := v.replaceSession(person.ID); err != nil {
		return err
	}
	v.setSignedCookie(returnCookie, "", 0)
	return v.redirect(strings.TrimPrefix(cmp.Or(v.returnPage, v.signedCookie(returnCookie)), access.PortalPath))
}

// signOut ends the session, deletes its cookie and redirects to the sign-in page.
func (v *visit) signOut() error {
	v.setSignedCookie(sessionCookie, "", 0)
	if err := v.endSession(); err != nil {
		return err
	}
	return v.redirect("sign-in")
}
