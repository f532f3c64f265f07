package command

import (
	"cmp"
	"strings"

	"github.com/spf13/pflag"

	"holdfast/backend/core/i18n"
	"holdfast/backend/site"
)

// describeViolations explains why the API's schema rejected a request. A value that came from one of flags, which may be nil, is named by
// that flag.
func describeViolations(details []site.FailureDetail, flags *pflag.FlagSet) i18n.Text {
	messages := make([]i18n.Text, len(details))
	for i, detail := range details {
		_, name, _ := strings.Cut(detail.Location, ".")
		subject := i18n.T("command.valueOf", "The value of “{{.name}}”", "name", cmp.Or(name, detail.Location))
		if flag, _, _ := strings.Cut(name, "["); flags != nil && flags.Changed(flag) {
			subject = i18n.Verbatim("--" + flag)
		}
		messages[i] = describeViolation(subject, detail.Message)
	}
	return i18n.Join(" ", messages...)
}

// describeViolation translates a message of huma's validator, which has no error codes.
func describeViolation(name i18n.Text, message string) i18n.Text {
	if list, is := strings.CutPrefix(message, "expected value to be one of "); is {
		choices := strings.FieldsFunc(list, func(r rune) bool { return strings.ContainsRune(`", `, r) })
		return i18n.T(
			"command.mustBeOneOf", "{{.name}} must be {{.choices}}.", "name", name, "choices",
			i18n.Or(i18n.Each(i18n.Verbatim, choices)...),
		)
	}
	if limit, is := strings.CutPrefix(message, "expected number >= "); is {
		return i18n.T("command.mustBeAtLeast", "{{.name}} must be at least {{.limit}}.", "name", name, "limit", limit)
	}
	if limit, is := strings.CutPrefix(message, "expected number <= "); is {
		return i18n.T("command.mustBeAtMost", "{{.name}} must be at most {{.limit}}.", "name", name, "limit", limit)
	}
	if limit, is := strings.CutPrefix(message, "expected length >= "); is {
		return i18n.T("command.valueTooShort", "{{.name}} is too short. The minimum length is {{.limit}}.", "name", name, "limit", limit)
	}
	if limit, is := strings.CutPrefix(message, "expected length <= "); is {
		return i18n.T("command.valueTooLong", "{{.name}} is too long. The maximum length is {{.limit}}.", "name", name, "limit", limit)
	}
	if limit, is := strings.CutPrefix(message, "expected array length <= "); is {
		return i18n.T("command.tooManyValues", "{{.name}} has too many entries. The maximum is {{.limit}}.", "name", name, "limit", limit)
	}
	return i18n.T("command.valueInvalid", "{{.name}} is not valid. See the command's help.", "name", name)
}

// describeInvalidFlag says what a flag accepts, for a value that could not be parsed.
func describeInvalidFlag(flag *pflag.Flag, value string) i18n.Text {
	return i18n.Join(
		" ", i18n.T("command.invalidFlagValue", "“{{.value}}” is not a valid value for --{{.flag}}.", "value", value, "flag", flag.Name),
		describeFlagType(flag),
	)
}

// describeFlagType says which values a flag accepts.
func describeFlagType(flag *pflag.Flag) (rule i18n.Text) {
	switch name := flag.Name; flag.Value.Type() {
	case "int":
		rule = i18n.T("command.flagNeedsInteger", "--{{.flag}} must be a whole number.", "flag", name)
	case "uint32":
		rule = i18n.T("command.flagNeedsUnsigned", "--{{.flag}} must be a whole number from 0 to 4294967295.", "flag", name)
	case "bool":
		rule = i18n.T("command.flagNeedsBool", "--{{.flag}} must be true or false.", "flag", name)
	case "duration":
		rule = i18n.T("command.flagNeedsDuration", "--{{.flag}} must be a duration such as 30s or 5m.", "flag", name)
	case "stringToString":
		rule = i18n.T("command.flagNeedsPair", "--{{.flag}} must have the form KEY=VALUE.", "flag", name)
	case "stringSlice":
		rule = i18n.T("command.flagNeedsList", "--{{.flag}} must be a list separated by commas.", "flag", name)
	}
	return rule
}
