package scenario

import (
	"path/filepath"
	"testing"
)

func TestCSVKeepsTheSitesLabelsAndPrintsNothingElse(t *testing.T) {
	t.Parallel()
	holdfast := computerIn(t, "Europe/Berlin", filepath.Join(t.TempDir(), "data"))
	holdfast("init", "--site", "BER", "--name", "Berlin", "--person", "Ana", "--language", "de")
	holdfast("new", "incident", "title=VPN", "caller=me", "channel=phone")
	if got, want := holdfast("list", "incident", "--csv", "--columns", "channel"), "channel\nTelefon\n"; got != want {
		t.Errorf("the list and standard error are %q, want %q", got, want)
	}
	expectText(t, "the report", holdfast("report", "created", "--by", "channel", "--csv"), "phone,Telefon,1")
}
