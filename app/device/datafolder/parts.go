package datafolder

import (
	"os"
	"regexp"
	"slices"

	"holdfast/backend/core/diskfile"
)

// siteParts are the entries of a data folder that hold a site's data, in deletion order. The store holds the lock. The device folder goes
// last, because it holds the keys to the others and identifies a data folder whose removal was interrupted.
var siteParts = []string{
	"backup-trial", "bundles", "configuration.git", "configuration.kept", "drafts", "emergency-pack.html", "emergency-pack.pdf",
	"emergency-pack.json", conversionFolder, "ended.txt", "ending", "figures", "import-mappings.json", "imports.jsonl", "incoming",
	"lists", "raft", "rejoin.json",
	"restore-unfinished", "search", "upgrade", "store", "device",
}

// SampleFolder holds the sample organisation while somebody explores it.
const SampleFolder = "holdfast-sample"

// programParts are the other entries that Holdfast creates. They hold nothing from a site's records, and outlast a wipe.
var programParts = []string{
	"control.sock", "logs", "release", SampleFolder, "settings.json", "update-keys.json", "update-packages", WebViewFolder, "wiped.json",
}

// setAsidePattern matches the timestamped folders that a recovery, a rejoin, a rollback or the addition of nodes has set aside.
var setAsidePattern = regexp.MustCompile(`^(raft\.before|raft\.alone|before|rolled-back)-\d{8}T\d{6}`)

// formerFolderPattern matches those of them that are data folders of their own.
var formerFolderPattern = regexp.MustCompile(`^(before|rolled-back)-`)

// temporaryPattern matches the file that a crash during diskfile.Replace leaves behind, and captures the name that it was to get.
var temporaryPattern = regexp.MustCompile(`^\.(.+)\.\d+$`)

// IsSitePart reports whether the entry of a data folder with this name holds a site's data.
func IsSitePart(name string) bool {
	return slices.Contains(siteParts, finalName(name)) || setAsidePattern.MatchString(name)
}

// IsPart reports whether Holdfast creates the entry of a data folder with this name. Nothing else may be deleted, because people point
// --data at folders that also hold their own files.
func IsPart(name string) bool {
	return IsSitePart(name) || slices.Contains(programParts, finalName(name))
}

// finalName returns the name that a temporary file was to get, and any other name unchanged.
func finalName(name string) string { return temporaryPattern.ReplaceAllString(name, "$1") }

// CompareDeletionOrder orders the names of a data folder's entries as they must be deleted.
func CompareDeletionOrder(a, b string) int {
	return slices.Index(siteParts, a) - slices.Index(siteParts, b)
}

// CheckAccess fails with the name of the first file that cannot be opened and that a start would otherwise take for missing or damaged.
// The store checks its own files once it holds their lock. Single caches, logs, settings and attachments do not prevent a start.
func CheckAccess(folder string) error {
	err := diskfile.CheckAccess(folder, os.O_RDONLY,
		"device/*", "drafts", "drafts/*", "drafts/people/*", "drafts/people/*/*", "import-mappings.json", "imports.jsonl",
		"raft", "raft/snapshot",
		"release", "wiped.json", "configuration.git", "configuration.git/*", "configuration.git/refs/*",
		"configuration.git/refs/heads/*", "configuration.kept/*", "bundles", "search", "store", "store/blobs", "store/sealed",
	)
	if err != nil {
		return err
	}
	return diskfile.CheckAccess(folder, os.O_RDWR, "raft/log")
}
