package configsync

import (
	"cmp"
	"context"
	"crypto/sha256"
	"fmt"
	"slices"
	"sync"

	"github.com/google/uuid"

	"holdfast/backend/desk"
	"holdfast/backend/engine/config"
	"holdfast/backend/engine/record"
)

// unknownPublisher is the id of nobody, who has no permissions.
var unknownPublisher = uuid.NewSHA1(uuid.NameSpaceURL, []byte("holdfast:unknown-publisher"))

// publisherLookup returns desk.Rulebook.Publisher for a version, with a cache.
func publisherLookup(se *Service, version *Version) func(file string) (record.ID, string) {
	var publishers sync.Map
	return func(file string) (record.ID, string) {
		digest := fmt.Sprintf("%x", sha256.Sum256([]byte(version.Tree[file])))
		if person, known := cached[record.ID](&publishers, file); known {
			return person, digest
		}
		person, err := publisherOf(se, version, file)
		if err != nil {
			se.env.Log.Warn("the publisher of a configuration file could not be read", "error", err)
			return unknownPublisher, digest
		}
		publishers.Store(file, person)
		return person, digest
	}
}

// publisherOf returns who published the content that a file has in a version. It follows the order of the log, because a publisher chooses
// both the time of their edit and the author of their Git commit.
func publisherOf(se *Service, version *Version, file string) (record.ID, error) {
	rows, err := se.env.Store.History(context.Background(), desk.RepositoryID)
	rows = slices.DeleteFunc(rows, func(row record.Change) bool { return row.Field != desk.FieldMain || row.Commit == 0 })
	slices.SortStableFunc(rows, func(a, b record.Change) int { return cmp.Compare(b.Commit, a.Commit) })
	person, reached := unknownPublisher, false
	for _, row := range rows {
		commit := config.Hash(row.To.AsText())
		if reached = reached || commit == version.Commit; !reached {
			continue
		}
		content, err := se.repository.ReadFile(commit, file)
		if err != nil || content != version.Tree[file] {
			return person, err
		}
		if row.Action != desk.ActionMigrate { // It only moves files, and must never lend them the system's authority.
			person = row.Author
		}
	}
	return person, err
}
