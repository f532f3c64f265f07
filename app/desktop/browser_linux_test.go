package desktop

import (
	"os"
	"path/filepath"
	"testing"

	"holdfast/backend/core/fault"
)

// systemShell opens links as the real window does.
type systemShell struct{ fakeShell }

func (*systemShell) browse(address string) error { return openInBrowser(address) }

func TestLinksReachTheSystemsOpenerUnchanged(t *testing.T) {
	folder := t.TempDir()
	t.Setenv("PATH", folder)
	w := &Window{shell: &systemShell{}}
	if err := w.OpenLink("https://example.org/"); !fault.Is(err, fault.Unavailable) {
		t.Errorf("without an opener the result is %v", err)
	}
	script := "#!/bin/sh\nprintf '%s\\n' \"$@\" > \"$0.arguments\"\n"
	if err := os.WriteFile(filepath.Join(folder, "xdg-open"), []byte(script), 0o700); err != nil {
		t.Fatal(err)
	}
	for address, want := range map[string]string{
		"https://wiki.example/wiki/Raft_(algorithm)":                              "",
		"https://kibana.example/app/discover#/?_g=(time:(from:now-1h))&_a=!('x')": "",
		"https://zabbix.example/zabbix.php?hostids[]=1&name=*db*;a=$b|{c}":        "",
		"http://[2001:db8::1]:8080/~ada/":                                         "",
		`mailto:ada@example.org?subject=Printer "2" (hall)`:                       "mailto:ada@example.org?subject=Printer%20%222%22%20(hall)",
	} {
		if want == "" {
			want = address
		}
		if err := w.OpenLink(address); err != nil {
			t.Fatal(err)
		}
		if got, err := os.ReadFile(filepath.Join(folder, "xdg-open.arguments")); err != nil || string(got) != want+"\n" {
			t.Errorf("the opener got %q (%v), want %q", got, err, want)
		}
	}
}
