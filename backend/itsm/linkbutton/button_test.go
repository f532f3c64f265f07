package linkbutton

import (
	"net/url"
	"strings"
	"testing"
)

func TestOnlyAllowedSchemesAreOpened(t *testing.T) {
	settings := Settings{Schemes: []string{"RDP", "javascript", "file", "c", ""}}
	for address, want := range map[string]bool{
		"https://example.org": true, "rdp://host": true, "RDP://host": true, "http://example.org": false, "ssh://host": false,
		"javascript:alert(1)": false, " javascript:alert(1)": false, "file:///etc": false, `c:\tool.exe`: false, "{name}://x": false, "": false,
	} {
		if got := settings.Allows(address); got != want {
			t.Errorf("%q is allowed: %v", address, got)
		}
	}
}

func FuzzAValueStaysOneValue(f *testing.F) {
	for _, value := range []string{"A 1&b=2#c", "ana+it@example.org", "../admin", "-oProxyCommand=x", "..", "", "{serial}", "Müller\n"} {
		f.Add(value)
	}
	f.Fuzz(func(t *testing.T, value string) {
		filled, ok := Fill("https://example.org/{serial}?q={serial}", func(string) string { return value })
		value = strings.TrimSpace(value)
		if want := strings.Trim(value, ".") != "" && value[0] != '-'; ok != want {
			t.Fatalf("%q gives a link: %v", value, ok)
		}
		link, err := url.Parse(filled)
		if err != nil || link.Host != "example.org" || link.Path != "/"+value || len(link.Query()) != 1 || link.Query().Get("q") != value {
			t.Errorf("%q gives %q: %v", value, filled, err)
		}
	})
}
