package command_test

import (
	"crypto/rand"
	"os"
	"path/filepath"
	"testing"

	"aead.dev/minisign"

	"holdfast/backend/core/testtier"
)

func TestUpdateCommandsAddOnlyWhatATrustedKeySigned(t *testing.T) {
	testtier.Slow(t)
	home, data := useTempHome(t)
	p := createSite(t, data)
	t.Cleanup(func() { must(t, p.Close()) })
	serveControl(t, data, p.Handler())
	expect := func(code int, words string, args ...string) {
		t.Helper()
		expectOutput(t, code, words, append([]string{"update", "--data", data}, args...)...)
	}
	public, secret, err := minisign.GenerateKey(rand.Reader)
	must(t, err)
	manifest, file := filepath.Join(home, "update.json"), filepath.Join(home, "package.deb")
	must(t, os.WriteFile(file, []byte("package"), 0o600))

	expect(0, "minisign -Sm", "manifest", "--version", "1.4.0", "--out", manifest, "linux-amd64-deb="+file)
	expect(1, "Sign the manifest", "add", manifest)
	content, err := os.ReadFile(manifest)
	must(t, err)
	must(t, os.WriteFile(manifest+".minisig", minisign.Sign(secret, content), 0o600))
	expect(1, "does not trust", "add", manifest)
	expect(0, public.String(), "keys", "--trust", public.String())
	expect(0, "1.4.0 was added", "add", manifest)

	expect(0, "trusts no signing key", "keys", "--revoke", public.String())
	expect(1, "does not trust", "install")
	expect(0, "1.4.0 is withdrawn", "withdraw", "--version", "1.4.0")
	expect(0, "1.4.0: An administrator has withdrawn Holdfast 1.4.0, so it can no longer be installed. Devices that already run it keep")
	expect(1, "No previous program", "revert")
}
