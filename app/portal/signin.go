package portal

import (
	"cmp"
	"slices"
	"strings"

	"holdfast/app/connector"
	"holdfast/backend/core/fault"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/format/mail"
	"holdfast/backend/itsm/integration/connection"
	"holdfast/backend/itsm/people"
	ticketservice "holdfast/backend/itsm/ticket/service"
)

const unknownVisitor = "The service desk does not know you, or no longer. Ask there."

func (v *visit) mailbox() *record.State {
	return cmp.Or(slices.DeleteFunc(connector.Senders(v.services.Desk.AgreedShelf()), func(one *record.State) bool { return !connection.Runs(one) })...)
}

func (v *visit) mailsLinks() bool {
	return !v.house.Shown(connection.FieldNoLinks).AsFlag() && v.mailbox() != nil
}

func (v *visit) directory() *record.State {
	return v.services.Desk.AgreedShelf().One(v.house.Ref(connection.FieldDirectory))
}

func (v *visit) signInPage() error {
	ways := struct{ Mail, Directory, Provider bool }{v.mailsLinks(), connection.Runs(v.directory()), v.house.Text(connection.FieldIssuer) != ""}
	return v.show("sign-in", v.Say("Sign in"), ways)
}

func (v *visit) turnAway(why string) error {
	v.Mistake = why
	return v.signInPage()
}

// mailLink answers the same whether the address is known or not.
func (v *visit) mailLink() error {
	address := cmp.Or(mail.Addresses(v.Typed("email"))...).Email
	book, err := v.node.Book()
	switch person := book.At(address); {
	case err != nil || !v.mailsLinks():
		return cmp.Or[error](err, errNotHere)
	case address == "":
		return v.turnAway("Type your whole e-mail address.")
	case !v.mayTry(address):
		return v.signInPage()
	case person == nil && v.ofTheHouse(address), person != nil && identity.Works(person):
		return v.sendLink(address)
	}
	if err := v.node.SendNow(v.r.Context(), v.mailbox(), "", "", ""); err != nil {
		return ours(err)
	}
	return v.linkSent()
}

func (v *visit) sendLink(address string) error {
	text := v.Say("This link signs you in once, within 15 minutes. If you did not ask for it, do nothing.") +
		"\n\n<" + v.address() + "sign-in/link/" + v.portal.links.make(address, v.services.Now()) + ">"
	if err := v.node.SendNow(v.r.Context(), v.mailbox(), address, v.House()+": "+v.Say("Sign in"), text); err != nil {
		return ours(err)
	}
	return v.linkSent()
}

// ours keeps from visitors what is meant for administrators.
func ours(err error) error {
	return fault.Wrap(err, fault.Unavailable, "portal", "A server that the portal needs fails.")
}

func (v *visit) linkSent() error { return v.show("link-sent", v.Say("Look into your mail"), nil) }

// linkPage asks for a click, because mail scanners open every link.
func (v *visit) linkPage() error { return v.show("link", v.Say("Sign in"), nil) }

func (v *visit) signInByLink() error {
	address, holds := v.portal.links.use(v.r.PathValue("token"), v.services.Now())
	if !holds {
		return v.turnAway("This link was used, or has run out. Ask for a new one.")
	}
	if account, claimed := strings.CutPrefix(v.unseal(claimCookie), address+" "); claimed {
		return v.admit(mail.Address{Email: address}, identity.FieldSignInID, account)
	}
	if !v.mailsLinks() {
		return v.turnAway("Open the link in the browser in which you began to sign in.")
	}
	return v.admit(mail.Address{Email: address}, "", "")
}

func (v *visit) signInByDirectory() error {
	if !connection.Runs(v.directory()) || !v.mayTry(v.Typed("login")) {
		return v.signInPage()
	}
	directory, err := v.node.OpenDirectory(v.r.Context(), v.directory())
	if err != nil {
		return ours(err)
	}
	defer directory.Close()
	entry, err := directory.SignIn(v.Typed("login"), v.r.PostForm.Get("password"), v.services.Now())
	if err != nil {
		return ours(err)
	}
	if entry == nil {
		return v.turnAway("The user name or the password is wrong.")
	}
	who := mail.Address{Name: entry.Texts[identity.FieldTitle], Email: entry.Texts[identity.FieldEmail]}
	return v.admit(who, identity.FieldDirectoryID, people.DirectoryID(v.directory().ID, entry.ID))
}

// admit begins the session of whoever has an account, which a field of their record keeps, or else has proved an address.
func (v *visit) admit(who mail.Address, field, account string) error {
	book, err := v.node.Book()
	if err != nil {
		return err
	}
	person := book[account]
	if person == nil {
		id, drafts, err := ticketservice.PersonByAddress(v.services.Desk, book, who, desk.ActionPortal)
		if err := v.save(drafts, err); err != nil {
			return err
		}
		person = v.services.Desk.Shelf().One(id)
	}
	if person == nil || !identity.Works(person) || cmp.Or(person.Text(field), account) != account { // the address may have been somebody else's
		return v.turnAway(unknownVisitor)
	}
	if field != "" {
		if err := v.save(v.services.Desk.Keeping(desk.Creation{ID: person.ID, Fields: map[string]record.Value{field: record.Text(account)}})); err != nil {
			return err
		}
	}
	v.seal(sessionCookie, person.ID.String(), sessionTime)
	v.seal(returnCookie, "", 0)
	return v.goTo(strings.TrimPrefix(v.unseal(returnCookie), connection.PortalPath))
}

func (v *visit) signOut() error {
	v.seal(sessionCookie, "", 0)
	return v.goTo("sign-in")
}
