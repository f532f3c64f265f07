package shape

import (
	"slices"
	"strings"
	"unicode"
)

// IsNumberedAlike reports whether two values differ only in their digits, as the names of a room's computers do.
func IsNumberedAlike(a, b string) bool {
	return HasDigit(b) && slices.Equal(strings.FieldsFunc(a, unicode.IsDigit), strings.FieldsFunc(b, unicode.IsDigit))
}

// MayBePassword reports whether a value is one word of small letters with digits or signs, and is no path, address or date.
func MayBePassword(value string) bool {
	isAddress := IsEmail(value) && !strings.ContainsAny(value[strings.LastIndexByte(value, '.'):], "0123456789!#$%&*")
	return !isAddress && !strings.Contains(value, " ") && strings.ContainsFunc(value, unicode.IsLower) &&
		strings.ContainsAny(value, "0123456789!#$%&*@") && !filePath.MatchString(value) && !IsWebAddress(value) && !IsDate(value)
}
