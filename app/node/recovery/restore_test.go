package recovery

import (
	"os"
	"path/filepath"
	"testing"
)

// TestARestoreTakesAFolderThatWasNeverUsed covers a node that was started before the restore and left only a key.
func TestARestoreTakesAFolderThatWasNeverUsed(t *testing.T) {
	for name, c := range map[string]struct {
		files []string
		want  bool
	}{
		"a key alone":            {[]string{"device/key"}, true},
		"a key with its copy":    {[]string{"device/key", "device/key.copy"}, true},
		"a device of a site":     {[]string{"device/key", "device/membership.json"}, false},
		"a store without a key":  {[]string{"store/CURRENT"}, false},
		"somebody's other files": {[]string{"letter.txt"}, false},
	} {
		folder := t.TempDir()
		for _, file := range c.files {
			path := filepath.Join(folder, file)
			if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
				t.Fatal(err)
			}
			if err := os.WriteFile(path, []byte("x"), 0o600); err != nil {
				t.Fatal(err)
			}
		}
		if got := isUnused(folder); got != c.want {
			t.Errorf("%s: %v", name, got)
		}
	}
}
