package search

import "strings"

// spoken gives what people call a number whose letters and digits stand together, as other tools write them: INC0000896 is INC896, or 896. Of other names it
// gives nothing.
func spoken(name string) []string {
	digits := strings.TrimLeft(name, alphabet)
	if len(digits) == len(name) || digits == "" || strings.Trim(digits, "0123456789") != "" {
		return nil
	}
	short := string(withoutZeros([]byte(digits)))
	if short == digits {
		return []string{digits}
	}
	return []string{name[:len(name)-len(digits)] + short, short}
}

const alphabet = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"
