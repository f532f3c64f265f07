package channel

import (
	"slices"
	"strings"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
)

// NumberProblem says why a channel cannot dial a person's preferred number. It is zero if it can, if there is no number, or if the person
// has entered an address for the channel.
func NumberProblem(person *record.State, c Config) i18n.Text {
	numbers := identity.PhoneNumbers(person)
	hasOwnAddress := slices.ContainsFunc(ChosenRoutes(person), func(r Route) bool { return r.Channel == c.ID && r.Address != "" })
	if len(numbers) == 0 || hasOwnAddress || !c.Type.IsSMS() && !c.Type.IsVoice() {
		return i18n.Text{}
	}
	_, err := c.Type.ParseAddress(numbers[0])
	switch number := PhoneNumber(numbers[0]); {
	case err == nil:
		return i18n.Text{}
	case number == "" || strings.HasPrefix(number, "+"):
		return i18n.T("channel.numberInvalid", "One of the person's phone numbers is skipped because it is invalid.")
	case numbers[0] == person.Text(identity.FieldEmergencyPhone):
		return i18n.T("channel.nationalEmergency", "The emergency number is skipped because it lacks a country code.")
	case numbers[0] == person.Text(identity.FieldMobilePhone):
		return i18n.T("channel.nationalMobile", "The mobile number is skipped because it lacks a country code.")
	}
	return i18n.T("channel.nationalPhone", "The phone number is skipped because it lacks a country code.")
}
