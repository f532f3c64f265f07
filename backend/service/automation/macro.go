package automation

import "slices"

// Me is the word for whoever uses a macro, where a field names a person.
const Me = "me"

// Macro is something that people do often to records: what a rule can do, by one key.
type Macro struct {
	Key   string // the name of its file
	Label string
	Kinds []string
	Digit int // by which people choose it; 0: the next one that is free
	Do    Action
}

// DigitMax is the last key by which a macro can be chosen.
const DigitMax = 9

// Offered gives the macros for records of one of the kinds, those with a digit first and in its order. Each of the first nine has one then.
func Offered(all []Macro, kinds []string) []Macro {
	var offered []Macro
	taken := map[int]bool{}
	for _, macro := range all {
		if !slices.ContainsFunc(macro.Kinds, func(kind string) bool { return slices.Contains(kinds, kind) }) {
			continue
		}
		if taken[macro.Digit] {
			macro.Digit = 0
		}
		taken[macro.Digit] = macro.Digit != 0
		offered = append(offered, macro)
	}
	free := 1
	for i := range offered {
		for offered[i].Digit == 0 && free <= DigitMax {
			if !taken[free] {
				offered[i].Digit = free
			}
			free++
		}
	}
	slices.SortStableFunc(offered, func(a, b Macro) int { return place(a) - place(b) })
	return offered
}

// place is where a macro stands among others: those without a digit come last.
func place(m Macro) int {
	if m.Digit == 0 {
		return DigitMax + 1
	}
	return m.Digit
}
