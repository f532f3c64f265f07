package command

import "strings"

// supportedLanguage maps a locale such as de_AT.UTF-8 or de-CH to "de" or "en", the languages in which a site can be created.
func supportedLanguage(locale string) string {
	primary, _, _ := strings.Cut(strings.NewReplacer("_", "-", ".", "-").Replace(strings.ToLower(locale)), "-")
	if primary == "de" {
		return primary
	}
	return "en"
}
