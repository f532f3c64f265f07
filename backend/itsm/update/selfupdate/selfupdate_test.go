package selfupdate

import (
	"crypto/rand"
	"crypto/sha256"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/iotest"

	"aead.dev/minisign"

	"holdfast/backend/itsm/update"
)

func TestBuiltInKeysAreValid(t *testing.T) {
	if _, err := TrustedKeys(t.TempDir()); err != nil {
		t.Errorf("publisher-keys.txt: %v", err)
	}
}

func TestRevocationOverridesABuiltInKeyEvenIfItsFileIsDamaged(t *testing.T) {
	data := t.TempDir()
	key, _, err := minisign.GenerateKey(rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	builtIn := "# comment\r\n" + key.String() + "\r\n"
	if keys, err := trustedKeys(builtIn, data); err != nil || len(keys) != 1 {
		t.Fatalf("built in: %v, %v", keys, err)
	}
	if err := SetTrust(data, key, false); err != nil {
		t.Fatal(err)
	}
	if keys, err := trustedKeys(builtIn, data); err != nil || len(keys) != 0 {
		t.Errorf("revoked: %v, %v", keys, err)
	}
	if err := os.Truncate(filepath.Join(data, KeysFile), 9); err != nil {
		t.Fatal(err)
	}
	if keys, err := trustedKeys(builtIn, data); err == nil || len(keys) != 0 {
		t.Errorf("damaged: %v, %v", keys, err)
	}
}

func TestWrongContentLeavesNoFile(t *testing.T) {
	p := update.Package{File: "holdfast", Size: 7, SHA256: fmt.Sprintf("%x", sha256.Sum256([]byte("program")))}
	for name, content := range map[string]io.Reader{
		"changed": strings.NewReader("progrAm"), "short": strings.NewReader("prog"), "long": strings.NewReader("programs"),
		"interrupted": io.MultiReader(strings.NewReader("prog"), iotest.ErrReader(io.ErrUnexpectedEOF)),
	} {
		folder := t.TempDir()
		err := writeVerified(filepath.Join(folder, p.File), 0o700, p, content)
		if left, _ := os.ReadDir(folder); err == nil || len(left) > 0 {
			t.Errorf("%s: %v, and %v is left", name, err, left)
		}
	}
}
