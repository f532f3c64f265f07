package service

import (
	"slices"
	"strings"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/desk/doublework"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
)

// SharedAddresses finds two active people who were given the same email address, as their main or an additional one.
func SharedAddresses() doublework.Rule {
	return doublework.Rule{
		Name: "email_address", Kinds: []string{identity.Person}, Claims: addressClaims,
		Describe: func(_ *desk.RecordCache, claims []doublework.Claim, people i18n.Text) i18n.Text {
			return i18n.T(
				"people.doubleAddress",
				"The email address {{.address}} was entered for two people, by {{.people}}. Deactivate the duplicate or correct the address.",
				"address", claims[0].Resource, "people", people,
			)
		},
	}
}

func addressClaims(_ *desk.RecordCache, person *record.State) (claims []doublework.Claim) {
	add := func(field, address string) {
		address = strings.ToLower(address)
		if strings.Contains(address, "@") && !slices.ContainsFunc(claims, func(c doublework.Claim) bool { return c.Resource == address }) {
			claims = append(claims, doublework.Claim{Origin: person.Origin(field), Resource: address})
		}
	}
	if identity.IsActive(person) {
		add(identity.FieldEmail, person.Text(identity.FieldEmail))
		for _, address := range identity.OtherEmails(person) {
			add(identity.FieldOtherEmails, address)
		}
	}
	return claims
}
