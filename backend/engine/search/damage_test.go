package search_test

import (
	"os"
	"path/filepath"
	"testing"
)

// damageManifest overwrites the manifest of an index.
func damageManifest(t *testing.T, dir string) {
	t.Helper()
	if err := os.WriteFile(filepath.Join(dir, "contents"), []byte("{"), 0o600); err != nil {
		t.Fatal(err)
	}
}
