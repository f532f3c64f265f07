package identity

import (
	"strings"

	"github.com/google/uuid"

	"holdfast/backend/engine/record"
)

// How a person is known to other systems, and how they want to be told of things.
const (
	FieldLanguage    = "language"
	FieldOtherEmails = "other_emails"
	FieldBounced     = "email_bounced" // no mail goes there for as long as this is the address
	FieldDepartment  = "department"
	FieldSuperior    = "superior"
	FieldDirectoryID = "directory_id" // the directory, and the id that never changes there
	FieldSignInID    = "sign_in_id"   // issuer and subject at an identity provider
	FieldWishes      = "notice_wishes"
)

// German is the key of the second language; any other means English.
const German = "de"

// LanguageField gives the field that says in which language somebody is written to.
func LanguageField() record.Definition { return reachFields()[0] }

func reachFields() []record.Definition {
	return []record.Definition{
		{Name: FieldLanguage, Label: "Language", Rule: record.RuleRegister, Type: record.TypeChoice, Choices: []record.Choice{
			{Key: "en", Label: "English"},
			{Key: German, Label: "Deutsch"},
		}},
		{Name: FieldOtherEmails, Label: "Further e-mail addresses", Rule: record.RuleRegister, Type: record.TypeText, Searchable: true},
		{Name: FieldBounced, Label: "Address that bounced", Rule: record.RuleRegister, Type: record.TypeText},
		{Name: FieldDepartment, Label: "Department", Rule: record.RuleRegister, Type: record.TypeText, Searchable: true},
		{Name: FieldSuperior, Label: "Reports to", Rule: record.RuleRegister, Type: record.TypeRef, Target: Person},
		{Name: FieldDirectoryID, Label: "Id in the directory", Rule: record.RuleRegister, Type: record.TypeText},
		{Name: FieldSignInID, Label: "Id for single sign-on", Rule: record.RuleRegister, Type: record.TypeText},
		{Name: FieldWishes, Label: "Notifications", Rule: record.RuleRegister, Type: record.TypeEntry},
	}
}

// Address gives where mail for a person goes; "": nowhere.
func Address(person *record.State) string {
	if person == nil || !Works(person) || strings.EqualFold(person.Text(FieldEmail), person.Text(FieldBounced)) {
		return ""
	}
	return person.Text(FieldEmail)
}

// OtherEmails gives a person's further addresses. They are one text, since a set cannot be removed for good.
func OtherEmails(person *record.State) []string {
	return strings.Fields(strings.NewReplacer(",", " ", ";", " ").Replace(person.Text(FieldOtherEmails)))
}

// IDByAddress gives the id of somebody who is known by an address alone, the same on every node.
func IDByAddress(address string) record.ID {
	return uuid.NewSHA1(uuid.NameSpaceURL, []byte("mailto:"+strings.ToLower(address)))
}

// Book finds people by their addresses and by their ids elsewhere.
type Book map[string]*record.State

// NewBook takes people, oldest first. Of two with one address, the first who still works has it.
func NewBook(all []*record.State) Book {
	book := Book{}
	for _, person := range all {
		for _, key := range append(OtherEmails(person), person.Text(FieldEmail)) {
			book.add("mailto:"+strings.ToLower(key), person)
		}
		book.add(person.Text(FieldDirectoryID), person)
		book.add(person.Text(FieldSignInID), person)
	}
	delete(book, "")
	delete(book, "mailto:")
	return book
}

func (b Book) add(key string, person *record.State) {
	if first := b[key]; first == nil || !Works(first) {
		b[key] = person
	}
}

// At gives who has an address; nil: nobody.
func (b Book) At(address string) *record.State {
	return b["mailto:"+strings.ToLower(strings.TrimSpace(address))]
}
