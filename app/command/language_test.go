package command

import "testing"

func TestSupportedLanguage(t *testing.T) {
	for locale, want := range map[string]string{
		"de_AT.UTF-8": "de", "de-CH": "de", "DE": "de", "en_GB.UTF-8": "en", "fr_FR": "en", "C.UTF-8": "en", "": "en", "den_CA": "en",
	} {
		if got := supportedLanguage(locale); got != want {
			t.Errorf("%q begins a site in %q, want %q", locale, got, want)
		}
	}
}
