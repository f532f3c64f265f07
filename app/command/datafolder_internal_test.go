package command

import (
	"os"
	"path/filepath"
	"testing"
)

func TestANewDataFolderIsLocalAndAnExistingOneKeepsOpening(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		name     string
		existing []string
		want     string
	}{
		{"a new installation", nil, "Local"},
		{"data of an earlier release", []string{"Roaming/Holdfast/store"}, "Roaming"},
		{"an empty folder in the roaming profile", []string{"Roaming/Holdfast"}, "Local"},
		{"an empty local folder beside existing data", []string{"Roaming/Holdfast/store", "Local/Holdfast"}, "Roaming"},
		{"another computer's data arrives in the roaming profile", []string{"Roaming/Holdfast/store", "Local/Holdfast/store"}, "Local"},
	} {
		profile := t.TempDir()
		for _, folder := range c.existing {
			if err := os.MkdirAll(filepath.Join(profile, folder), 0o700); err != nil {
				t.Fatal(err)
			}
		}
		got := chooseDataFolder(filepath.Join(profile, "Roaming"), filepath.Join(profile, "Local"))
		if want := filepath.Join(profile, c.want, "Holdfast"); got != want {
			t.Errorf("%s: the data folder is %s, want %s", c.name, got, want)
		}
	}
	if got := chooseDataFolder("config", ""); got != filepath.Join("config", "Holdfast") {
		t.Errorf("without a local folder, as on Linux, the data folder is %s", got)
	}
}
