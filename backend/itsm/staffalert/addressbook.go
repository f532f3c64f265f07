package staffalert

import (
	"slices"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/paging/channel"
)

// matchedDigits is the length of the ending by which phone numbers are looked up; see channel.SameAddress.
const matchedDigits = 7

// AddressBook finds the recipients of a staff alert from whom a reply may have come.
type AddressBook map[string][]addressee

type addressee struct {
	person  record.ID
	address string
}

// NewAddressBook indexes the people's phone numbers and their addresses for the channels. get returns nil for a record that is missing.
func NewAddressBook(people []record.ID, get func(record.ID) *record.State, channels ...channel.Config) AddressBook {
	book := AddressBook{}
	for _, id := range people {
		person := get(id)
		if person == nil {
			continue
		}
		addresses := identity.PhoneNumbers(person)
		for _, c := range channels {
			addresses = append(addresses, AddressOf(person, c))
		}
		for _, address := range addresses {
			book[lookupKey(address)] = append(book[lookupKey(address)], addressee{id, address})
		}
	}
	return book
}

// Owners returns the people who have an address, each once.
func (b AddressBook) Owners(address string) (people []record.ID) {
	for _, found := range b[lookupKey(address)] {
		if channel.SameAddress(found.address, address) {
			people = append(people, found.person)
		}
	}
	return slices.Compact(people)
}

// lookupKey returns what equal addresses have in common.
func lookupKey(address string) string {
	if number := channel.PhoneNumber(address); number != "" {
		return number[max(len(number)-matchedDigits, 0):]
	}
	return address
}
