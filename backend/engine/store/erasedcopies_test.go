package store

import (
	"testing"

	"holdfast/backend/engine/record"
)

func TestAnErasureInASnapshotRemovesTheAuthorsOwnCopies(t *testing.T) {
	author, leader := openStore(t, configIn(t.TempDir(), newSigner("A"))), openStore(t, configIn(t.TempDir(), newSigner("B")))
	id, secret := newID(), newID()
	comment := func(item record.ID, text string) record.Draft {
		return record.Draft{Space: lyon, Action: "comment", Mutations: []record.Mutation{{
			Op: record.OpAppend, Record: id, Field: "comments", Item: item,
			Value: record.Named(map[string]record.Value{"text": record.Text(text)}),
		}}}
	}
	_, err := author.Append(t.Context(), draftOf(id, true, pastedPassword), comment(secret, pastedPassword), comment(newID(), "Harmless"))
	must(t, err)
	evaluateAndApply(t, author, leader)
	for field, item := range map[string]record.ID{"title": {}, "comments": secret} {
		_, err = leader.Append(t.Context(), record.Draft{Space: lyon, Action: record.ActionRedact, Mutations: []record.Mutation{
			{Op: record.OpRedact, Record: id, Field: field, Item: item, Value: record.Text("A password")},
		}})
		must(t, err)
	}
	evaluateAndApply(t, leader)
	transferSpace(t, leader, author, 1<<20)
	must(t, author.Purge(t.Context()))
	if kept := countOwnCommitRows(t, author); kept != 1 {
		t.Errorf("%d own commits are kept, want only the harmless one", kept)
	}
	waitForPurge(t, author)
	if found := filesWithPassword(t, author); len(found) > 0 {
		t.Errorf("the password is in %v", found)
	}
}
