package search

import "strings"

// shortForms returns the abbreviations of a record number that is letters followed by digits, as other tools write them: INC896 and 896
// for INC0000896. It returns nil for other names.
func shortForms(name string) []string {
	digits := strings.TrimLeft(name, alphabet)
	if len(digits) == len(name) || digits == "" || strings.Trim(digits, "0123456789") != "" {
		return nil
	}
	short := string(trimLeadingZeros([]byte(digits)))
	if short == digits {
		return []string{digits}
	}
	return []string{name[:len(name)-len(digits)] + short, short}
}

const alphabet = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"
