// Package finding describes validation errors in definitions that users write: where the problem is, what it is, and which values are
// allowed.
package finding

import (
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
)

// Finding is one thing that is wrong with a definition.
type Finding struct {
	// Path locates the problem using the file's own keys, as in "transitions[2].to". It is empty for the definition as a whole.
	Path string
	// What describes the problem in one complete sentence for users.
	What i18n.Text
	// Allowed lists the valid values, if there are only a few.
	Allowed []string
	// Notice marks a warning: the definition still works, and this part of it is ignored.
	Notice bool
}

// Errors returns the findings that make a definition invalid, leaving out the notices.
func Errors(findings []Finding) []Finding {
	return slices.DeleteFunc(slices.Clone(findings), func(f Finding) bool { return f.Notice })
}

// Error combines all findings except warnings into one fault, or returns nil if there are none. summary is the first sentence of the
// message and names the definition.
func Error(findings []Finding, op string, summary i18n.Text) error {
	findings = Errors(findings)
	if len(findings) == 0 {
		return nil
	}
	sentences := make([]i18n.Text, len(findings))
	for i, f := range findings {
		sentences[i] = f.What
	}
	return fault.New(fault.Invalid, op, i18n.Join(" ", summary, i18n.Join(" ", sentences...)))
}
