package recordtests_test

import (
	"strings"
	"testing"

	"github.com/google/uuid"

	"holdfast/app/apptest"
	"holdfast/backend/core/waittest"
	"holdfast/backend/desk"
	"holdfast/backend/engine/config"
	"holdfast/backend/engine/record"
	"holdfast/backend/site/configsync"
)

// publicationOf returns the claim and the entry that publish one file on top of a commit, and the new commit.
func publicationOf(t *testing.T, repository *config.Repository, from config.Hash, file, text string) ([]record.Mutation, config.Hash) {
	t.Helper()
	base, err := repository.Version(from)
	if err != nil {
		t.Fatal(err)
	}
	info := config.CommitInfo{Author: "Mia", At: base.At, Message: "Edit"}
	to, err := repository.Commit(t.Context(), []config.Hash{from}, []config.FileEdit{{Path: file, Content: text}}, info)
	if err != nil {
		t.Fatal(err)
	}
	pack, err := repository.Pack(t.Context(), []config.Hash{from}, []config.Hash{to})
	if err != nil {
		t.Fatal(err)
	}
	commit := record.Text(string(to))
	entry := record.Named(map[string]record.Value{desk.ItemCommit: commit, desk.ItemPack: record.Bytes(pack)})
	return []record.Mutation{
		{Op: record.OpClaim, Record: desk.RepositoryID, Field: desk.FieldMain, Value: commit, Base: record.Text(string(from))},
		{Op: record.OpAppend, Record: desk.RepositoryID, Field: desk.FieldPacks, Item: uuid.New(), Value: entry},
	}, to
}

func TestTheLeaderChecksPublications(t *testing.T) {
	p, _ := siteWithHR(t)
	mia := uuid.MustParse(p.Create(t, "person", apptest.Fields{"title": "Mia", "roles": []string{"service-manager"}}))
	p.Create(t, "team", apptest.Fields{"title": "Legal", "members": []string{mia.String()}})
	const ofHR = "categories:\n  - {category: security, team: HR}\n"
	p.PublishFile(t, config.FileRestrictions, ofHR+"  - {category: web, team: Legal}\n")
	p.Settle(t)
	service, isService := p.Parts().Config.(*configsync.Service)
	if !isService {
		t.Fatalf("the configuration is a %T", p.Services().Config)
	}
	repository, head := service.Repository(), service.InForce().Commit
	publication := func(file, text string) []record.Mutation {
		mutations, _ := publicationOf(t, repository, head, file, text)
		return mutations
	}
	submit := func(author record.ID, mutations []record.Mutation) record.EditID {
		draft := record.Draft{Space: record.Organisation, Author: author, Action: "edit", Mutations: mutations}
		ids, err := p.Store().Append(t.Context(), draft)
		if err != nil {
			t.Fatal(err)
		}
		return ids[0]
	}
	expect := func(edit record.EditID, want string) {
		t.Helper()
		waittest.Contains(t, "the outcome", want, func() string {
			outcome, isDecided := p.Store().Outcome(edit)
			if !isDecided {
				return ""
			} else if outcome.Reason != nil {
				return outcome.Reason.Message().String()
			}
			return "accepted"
		})
	}
	roles := strings.ReplaceAll(service.InForce().Tree["roles.yaml"], "config.publish", `"*"`)
	expect(submit(mia, publication("roles.yaml", roles)), "you do not have: role.grant")
	expect(submit(mia, publication(config.FileDuties, "change_approval: false\n")), "Only an administrator")
	expect(submit(mia, publication("access/exports.yaml", "require_permission: false\n")), "Only an administrator")
	expect(submit(mia, publication(config.FileRestrictions, "categories: []\n")), "the team “HR”")
	expect(submit(mia, publication(config.FileRestrictions, strings.Replace(ofHR, "HR", "Legal", 1))), "the team “HR”")

	valid, next := publicationOf(t, repository, head, config.FileRestrictions, ofHR)
	unreadable, assigned := valid[1], valid[0]
	unreadable.Value = record.Named(map[string]record.Value{desk.ItemCommit: valid[0].Value, desk.ItemPack: record.Bytes([]byte("pack"))})
	assigned.Op = record.OpSet
	incomplete, _ := publicationOf(t, repository, next, "runbooks/a.md", "# A\n")
	incomplete[0].Base = valid[0].Base
	for _, mutations := range [][]record.Mutation{valid[:1], valid[1:], {valid[0], unreadable}, {assigned, valid[1]}, incomplete} {
		expect(submit(p.Actor().Person, mutations), "not a complete and valid publication")
	}

	// Each of these is judged by the version before it, whether or not that is in force yet.
	added, last := publicationOf(t, repository, next, config.FileRestrictions, ofHR+"  - {category: hardware, team: HR}\n")
	removed, _ := publicationOf(t, repository, last, config.FileRestrictions, ofHR)
	first, second, third := submit(mia, valid), submit(mia, added), submit(mia, removed)
	expect(first, "accepted")
	expect(second, "accepted")
	expect(third, "default restriction for “hardware”")
}
