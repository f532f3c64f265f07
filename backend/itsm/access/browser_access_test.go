package access

import "testing"

func TestBrowserOriginIsWrittenAsBrowsersSendIt(t *testing.T) {
	for written, want := range map[string]string{
		"Desk.Example": "https://desk.example", " https://desk.example:443/ ": "https://desk.example",
		"https://desk.example:7421": "https://desk.example:7421", "http://localhost:80": "http://localhost",
		"http://[::1]:81":     "http://[::1]:81",
		"http://desk.example": "", "https://desk.example/app": "", "https://me@desk.example": "", "ftp://localhost": "", "": "",
	} {
		got := ""
		if origin := BrowserOrigin(written); origin != nil {
			got = origin.String()
		}
		if got != want {
			t.Errorf("%q gives %q, want %q", written, got, want)
		}
	}
}
