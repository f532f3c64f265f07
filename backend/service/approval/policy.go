package approval

import "slices"

// Asked are people of whom some have to agree, as a form names them: by what they are, not by who that is today.
type Asked struct {
	File  string // the configuration file that defines it
	Label string
	Owner bool // of each service that the record names
	// AssetOwner asks the owner of each asset that the record names, Colleagues everybody of the team that has it.
	AssetOwner bool
	Colleagues bool
	Role       string   // everybody who has the role
	Team       string   // everybody in the team of that name
	People     []string // by their login, e-mail address or name
	Quorum     Quorum
	Advisory   bool
	When       map[string][]string // asked only where each of these questions of the form has one of these answers
	Over       int64               // asked only where the first year costs more than this, in the smallest unit of the form's currency; 0: whatever it costs
}

// Fits reports whether a group is asked about a record, of which value gives what a field says.
func (a *Asked) Fits(value func(field string) string) bool {
	for field, wanted := range a.When {
		if !slices.Contains(wanted, value(field)) {
			return false
		}
	}
	return true
}

// Policy says who decides on what is asked for with a form.
type Policy struct {
	Groups []Asked
	Days   int // of 24 hours; from then on whoever may take the step by their role may decide alone. 0: never
}
