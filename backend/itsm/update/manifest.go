// Package update models software updates of Holdfast itself: the signed manifest, the record that carries it, and whether a device may
// install it. The trusted keys and the installation are in backend/itsm/update/selfupdate.
package update

import (
	"encoding/hex"
	"encoding/json"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/mod/semver"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/core/limit"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/record"
)

// ManifestFormat is part of every manifest, so that a key's signature of some other document is never taken for an update.
const ManifestFormat = "holdfast-update-1"

// ManifestBytesMax bounds a manifest and its signature file, each.
const ManifestBytesMax = 32 << 10

// Manifest is what the publisher signs. It binds each package's content to a version and a target.
type Manifest struct {
	Format   string    `json:"format"`
	Version  string    `json:"version"`
	Notes    string    `json:"notes,omitempty"`
	Packages []Package `json:"packages"`
}

// Package is the program or installer for one target.
type Package struct {
	Target string `json:"target"` // the system, the architecture and the type of installation, such as "linux-amd64-deb"
	File   string `json:"file"`
	Size   int64  `json:"size"`
	SHA256 string `json:"sha256"`
}

var (
	targetPattern = regexp.MustCompile(`^[a-z0-9]+-[a-z0-9]+-[a-z0-9-]+$`)
	filePattern   = regexp.MustCompile(`^[A-Za-z0-9][A-Za-z0-9._+~-]*$`)
	digestPattern = regexp.MustCompile(`^[0-9a-f]{64}$`)
)

// ParseManifest reads and validates a manifest, without verifying a signature. It accepts unknown members and targets, because a manifest
// is always newer than the program that reads it.
func ParseManifest(content []byte) (Manifest, error) {
	const op = "update.ParseManifest"
	var m Manifest
	if len(content) > ManifestBytesMax || json.Unmarshal(content, &m) != nil || m.Format != ManifestFormat || len(m.Packages) == 0 {
		return Manifest{}, fault.New(fault.Invalid, op, i18n.T(
			"update.notAManifest",
			"This is not an update manifest of at most 32 KiB. Use the file that “holdfast update manifest” wrote.",
		))
	}
	if m.Version == "" || VersionNumber(m.Version) != m.Version {
		return Manifest{}, fault.New(fault.Invalid, op, i18n.T(
			"update.invalidVersion", "The manifest needs a version such as 1.4.0 or 1.4.0-rc.1.",
		))
	}
	for i, p := range m.Packages {
		isRepeated := slices.ContainsFunc(m.Packages[:i], func(other Package) bool {
			return other.Target == p.Target || other.File == p.File
		})
		if isRepeated || !p.isValid() {
			return Manifest{}, fault.New(fault.Invalid, op, i18n.T(
				"update.invalidPackage",
				"Package {{.number}} of the manifest is invalid. Each package needs its own target, its own file name without spaces or folders, a SHA-256 hash and a size of at most 1 GiB.",
				"number", i+1,
			))
		}
	}
	return m, nil
}

// isValid reports whether the entry is complete, and its file name is safe to save under on every system.
func (p Package) isValid() bool {
	return targetPattern.MatchString(p.Target) && digestPattern.MatchString(p.SHA256) && p.Size > 0 && p.Size <= limit.BlobBytesMax &&
		filePattern.MatchString(p.File) && attachment.SanitiseName(p.File) == p.File
}

// Hash returns the package's SHA-256, which is also its address among the attachments.
func (p Package) Hash() (hash record.Hash) {
	raw, _ := hex.DecodeString(p.SHA256) // ParseManifest has validated it
	copy(hash[:], raw)
	return hash
}

// MismatchError is the error for content that is not what the manifest describes.
func (p Package) MismatchError() error {
	return fault.New(fault.Invalid, "update.verifyPackage", i18n.T(
		"update.packageMismatch", "{{.file}} does not match the signed manifest. It is incomplete or was modified. Get a new copy.",
		"file", p.File,
	))
}

// PackageFor returns the package for a target.
func (m Manifest) PackageFor(target string) (Package, bool) {
	at := slices.IndexFunc(m.Packages, func(p Package) bool { return p.Target == target })
	if at < 0 {
		return Package{}, false
	}
	return m.Packages[at], true
}

const versionBytesMax = 64

// VersionNumber returns a program's version without its build suffix, or "" if it has no number, like a development build.
func VersionNumber(version string) string {
	number, _, _ := strings.Cut(version, "+")
	if len(version) > versionBytesMax || semver.Canonical("v"+version) != "v"+number {
		return ""
	}
	return number
}

// CompareVersions orders versions from old to new.
func CompareVersions(a, b string) int { return semver.Compare("v"+a, "v"+b) }
