//go:build !windows

package command

import (
	"testing"

	"holdfast/backend/core/i18n"
)

// Windows does not take the system's language from the environment.
func TestSiteLanguageDefaultsToTheUsers(t *testing.T) {
	for variables, want := range map[[2]string]string{
		{"", "de_AT.UTF-8"}: "de", {"", "de-CH"}: "de", {"", "DE"}: "de", {"", "en_GB.UTF-8"}: "en", {"", "fr_FR"}: "en",
		{"", "C.UTF-8"}: "en", {"", ""}: "en", {"", "den_CA"}: "en",
		{"en", "de_DE.UTF-8"}: "en", {"de", "en_GB.UTF-8"}: "de", {"fr", "de_DE.UTF-8"}: "de", {i18n.PseudoTag, ""}: "en",
	} {
		t.Setenv(languageVariable, variables[0])
		for _, name := range []string{"LC_ALL", "LC_MESSAGES", "LANG"} {
			t.Setenv(name, variables[1])
		}
		if got := defaultSiteLanguage(UserLanguage()); got != want {
			t.Errorf("%q gives %q, want %q", variables, got, want)
		}
	}
}
