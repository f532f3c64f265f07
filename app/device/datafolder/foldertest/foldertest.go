// Package foldertest lets tests find a marker word in an unencrypted data folder, even where it is compressed. The device may be running.
package foldertest

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"holdfast/backend/core/diskfile/diskfiletest"
	"holdfast/backend/core/waittest"
	"holdfast/backend/engine/store/storetest"
	"holdfast/backend/site/metriccache"
)

// Marker is a word to plant in records. No other word of a test may begin with its first letters; see FilesWith.
const Marker = "Zqxjkwombatfennec"

// sharedPrefixMax is how many leading letters of the marker the search index may omit, because it shares them with the previous term.
const sharedPrefixMax = 3

// FilesWith returns the files below a data folder that contain a marker, ignoring case. It decompresses the database's tables and decodes
// the metric cache; the journal, the Raft log, attachments, drafts, list snapshots and the search index are stored as they are. The
// marker must be one ASCII word of at least twelve letters.
func FilesWith(t testing.TB, folder, marker string) []string {
	t.Helper()
	read := func(path string) ([]byte, error) { return readDecoded(t, path) }
	return diskfiletest.DecodedFilesContaining(t, folder, marker[sharedPrefixMax:], read)
}

// AwaitErased waits until no file below a data folder contains a marker.
func AwaitErased(t testing.TB, folder, marker string) {
	t.Helper()
	waittest.For(t, "the marker to leave "+folder, func() ([]string, bool) {
		found := FilesWith(t, folder, marker)
		return found, len(found) == 0
	})
}

// readDecoded returns the decoded content of a file. It waits for a table that is still being written.
func readDecoded(t testing.TB, path string) (content []byte, err error) {
	t.Helper()
	waittest.For(t, path+" to be complete", func() (undecodable error, ok bool) {
		content, err = os.ReadFile(path)
		switch {
		case err != nil:
		case strings.HasSuffix(path, storetest.TableSuffix):
			content, undecodable = storetest.DecodeTable(content)
		case filepath.Base(path) == metriccache.FileName:
			content, undecodable = metriccache.Decode(content, nil)
		}
		return undecodable, undecodable == nil
	})
	return content, err
}
