package update

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"aead.dev/minisign"

	"holdfast/backend/engine/attachment"
)

// fixture reads a file of testdata. minisign 0.11 wrote the key and the signatures.
func fixture(t testing.TB, name string) []byte {
	t.Helper()
	content, err := os.ReadFile(filepath.Join("testdata", name))
	if err != nil {
		t.Fatal(err)
	}
	return content
}

func installable(t testing.TB) (Update, Device) {
	t.Helper()
	var key minisign.PublicKey
	if err := key.UnmarshalText(fixture(t, "minisign.pub")); err != nil {
		t.Fatal(err)
	}
	signed := Signed{Manifest: fixture(t, "manifest.json"), Signature: fixture(t, "manifest.json.minisig")}
	manifest, err := ParseManifest(signed.Manifest)
	if err != nil {
		t.Fatal(err)
	}
	p := manifest.Packages[0]
	return Update{Manifest: manifest, Signed: signed, Files: []attachment.File{{Blob: p.Hash(), Size: p.Size}}},
		Device{Version: "1.3.0+1a2b3c4", Target: p.Target, Keys: []minisign.PublicKey{key}}
}

func TestOnlyANewerSignedUpdateForTheTargetIsAvailable(t *testing.T) {
	for name, c := range map[string]struct {
		want  Status
		alter func(*Update, *Device)
	}{
		"as signed":          {Available, func(*Update, *Device) {}},
		"legacy signature":   {Available, func(u *Update, _ *Device) { u.Signed.Signature = fixture(t, "legacy.minisig") }},
		"from a pre-release": {Available, func(_ *Update, d *Device) { d.Version = "1.4.0-rc.1" }},
		"other key":          {Untrusted, func(u *Update, _ *Device) { u.Signed.Signature = fixture(t, "otherkey.minisig") }},
		"no signature":       {Untrusted, func(u *Update, _ *Device) { u.Signed.Signature = nil }},
		"no keys":            {Untrusted, func(_ *Update, d *Device) { d.Keys = nil }},
		"changed byte":       {Untrusted, func(u *Update, _ *Device) { u.Signed.Manifest[50] ^= 1 }},
		"withdrawn":          {Withdrawn, func(u *Update, _ *Device) { u.Withdrawn = true }},
		"same version":       {Installed, func(_ *Update, d *Device) { d.Version = "1.4.0+other" }},
		"downgrade":          {Older, func(_ *Update, d *Device) { d.Version = "1.10.0" }},
		"development build":  {Unsuitable, func(_ *Update, d *Device) { d.Version = "dev" }},
		"other platform":     {Unsuitable, func(_ *Update, d *Device) { d.Target = "linux-arm64-static" }},
		"other attachment":   {Unsuitable, func(u *Update, _ *Device) { u.Files[0].Blob[0] ^= 1 }},
	} {
		u, device := installable(t)
		c.alter(&u, &device)
		if got, reason := u.StatusOn(device); got != c.want {
			t.Errorf("%s: %s (%s), want %s", name, got, reason, c.want)
		}
	}
}

func TestInvalidManifestsAreRefused(t *testing.T) {
	for _, edit := range [][2]string{
		{ManifestFormat, "other-1"}, {"1.4.0", "1.4"}, {"1.4.0", "../1.4.0"}, {"1.4.0", ""}, {`"holdfast"`, `"../holdfast"`},
		{`"holdfast"`, `"NUL"`}, {`"size": `, `"size": -`}, {`"sha256": "`, `"sha256": "0`}, {"packages", "others"},
		{"{", strings.Repeat(" ", ManifestBytesMax) + "{"},
	} {
		if _, err := ParseManifest(bytes.Replace(fixture(t, "manifest.json"), []byte(edit[0]), []byte(edit[1]), 1)); err == nil {
			t.Errorf("%.20q was accepted instead of %q", edit[1], edit[0])
		}
	}
}

func FuzzSignedManifest(f *testing.F) {
	u, device := installable(f)
	f.Add(u.Signed.Manifest, u.Signed.Signature)
	f.Fuzz(func(t *testing.T, content, signature []byte) {
		if (Signed{content, signature}).Verify(device.Keys) == nil && !bytes.Equal(content, u.Signed.Manifest) {
			t.Error("another manifest was verified")
		}
		manifest, _ := ParseManifest(content)
		for _, p := range manifest.Packages {
			if strings.ContainsAny(manifest.Version+p.File, `/\ "'`) || !filepath.IsLocal(p.File) {
				t.Errorf("%q and %q are not safe in a path", manifest.Version, p.File)
			}
		}
	})
}
