package identity

import (
	"strings"
	"unicode"

	"github.com/google/uuid"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
)

// Fields for a person's identity in other systems and their notification preferences.
const (
	FieldLanguage                = "language"
	FieldOtherEmails             = "other_emails"
	FieldBounced                 = "email_bounced" // no e-mail is sent while this equals the person's address
	FieldDepartment              = "department"
	FieldSuperior                = "superior"
	FieldDirectoryID             = "directory_id" // the directory, and the person's permanent id in it
	FieldSignInID                = "sign_in_id"   // issuer and subject at an identity provider
	FieldNotificationPreferences = "notice_wishes"
	FieldPageChannels            = "page_channels"  // the order of channels through which the person is paged
	FieldSignature               = "mail_signature" // Markdown
)

// languageChoices returns the languages that Holdfast is translated into, each under its own name.
func languageChoices() []record.Choice {
	var choices []record.Choice
	for _, language := range i18n.Languages() {
		choices = append(choices, record.Choice{Key: language.Tag, Label: language.Name})
	}
	return choices
}

// LanguageField returns the field for the language in which a person receives messages.
func LanguageField() record.Definition { return contactFields()[0] }

// contactFields defines a person's language, further addresses, place in the organisation, external ids and notification preferences.
// The language comes first.
func contactFields() []record.Definition {
	return []record.Definition{
		{Name: FieldLanguage, Label: "Language", Rule: record.RuleRegister, Type: record.TypeChoice, Choices: languageChoices()},
		{Name: FieldOtherEmails, Label: "Additional email addresses", Rule: record.RuleRegister, Type: record.TypeText, Searchable: true},
		{
			Name: FieldFormerEmails, Label: "Former email addresses", Rule: record.RuleRegister, Type: record.TypeText, Searchable: true,
			Appended: true,
		},
		{Name: FieldBounced, Label: "Bounced email address", Rule: record.RuleRegister, Type: record.TypeText},
		{Name: FieldDepartment, Label: "Department", Rule: record.RuleRegister, Type: record.TypeText, Searchable: true},
		{Name: FieldSuperior, Label: "Reports to", Rule: record.RuleRegister, Type: record.TypeRef, Target: Person, Filter: true},
		{Name: FieldDirectoryID, Label: "Directory ID", Rule: record.RuleRegister, Type: record.TypeText},
		directoryGrantsField(),
		{Name: FieldSignInID, Label: "Single sign-on ID", Rule: record.RuleRegister, Type: record.TypeText},
		{Name: FieldNotificationPreferences, Label: "Notifications", Rule: record.RuleRegister, Type: record.TypeEntry},
		{Name: FieldPageChannels, Label: "Paging channels", Rule: record.RuleRegister, Type: record.TypeEntry},
		{Name: FieldSignature, Label: "Email signature", Rule: record.RuleRegister, Type: record.TypeText},
	}
}

// Address returns the address to send a person's e-mail to, or "" if they are inactive, have none, or it bounced.
func Address(person *record.State) string {
	if person == nil || !IsActive(person) || strings.EqualFold(person.Text(FieldEmail), person.Text(FieldBounced)) {
		return ""
	}
	return person.Text(FieldEmail)
}

// OtherEmails returns a person's additional addresses. They are stored as one text, because a set cannot be erased.
func OtherEmails(person *record.State) []string { return splitAddresses(person.Text(FieldOtherEmails)) }

func splitAddresses(text string) []string {
	return strings.FieldsFunc(text, func(r rune) bool { return r == ',' || r == ';' || unicode.IsSpace(r) })
}

// IDByAddress derives the id of a person known only by an address. It is the same on every node.
func IDByAddress(address string) record.ID {
	return uuid.NewSHA1(uuid.NameSpaceURL, []byte("mailto:"+strings.ToLower(address)))
}

// AddressBook finds people by e-mail address, directory id or single sign-on id.
type AddressBook map[string]*record.State

// NewAddressBook indexes people, who must be given oldest first. If two share an address, the first active one gets it.
func NewAddressBook(all []*record.State) AddressBook {
	book := AddressBook{}
	for _, person := range all {
		for _, key := range append(OtherEmails(person), person.Text(FieldEmail)) {
			book.add("mailto:"+strings.ToLower(key), person)
		}
		for _, address := range FormerEmails(person) {
			book.add(formerKey(address), person)
		}
		book.add(person.Text(FieldDirectoryID), person)
		book.add(person.Text(FieldSignInID), person)
	}
	delete(book, "")
	delete(book, "mailto:")
	return book
}

// add files a person under a key, unless an active person has it already.
func (b AddressBook) add(key string, person *record.State) {
	if first := b[key]; first == nil || !IsActive(first) {
		b[key] = person
	}
}

// ByAddress returns the person with an e-mail address, or nil.
func (b AddressBook) ByAddress(address string) *record.State {
	return b["mailto:"+strings.ToLower(strings.TrimSpace(address))]
}
