package publicationtest_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/google/uuid"

	"holdfast/app/apptest"
	"holdfast/backend/desk"
	"holdfast/backend/engine/config"
	"holdfast/backend/engine/record"
	"holdfast/backend/site"
	"holdfast/backend/site/configedit"
	"holdfast/backend/site/configsync"
)

// office is a site whose administrator edits the configuration.
type office struct {
	*apptest.App
	t testing.TB
}

func newOffice(t testing.TB, with ...apptest.Option) office {
	return office{apptest.New(t, with...), t}
}

func (o office) must(err error) {
	o.t.Helper()
	if err != nil {
		o.t.Fatal(err)
	}
}

func (o office) repository() *config.Repository {
	return o.Parts().Config.(*configsync.Service).Repository()
}

// draft saves many files in one step, which is much faster than validating each. An empty text deletes its file.
func (o office) draft(files config.Tree) config.Hash {
	o.t.Helper()
	var edits []config.FileEdit
	for path, text := range files {
		edits = append(edits, config.FileEdit{Path: path, Content: text, Remove: text == ""})
	}
	head, err := o.repository().Head(config.Draft)
	o.must(err)
	info := config.CommitInfo{Author: "Ana", Email: o.Actor().Person.String(), At: o.Clock.Now(), Message: "Edit"}
	commit, err := o.repository().Commit(o.t.Context(), []config.Hash{head}, edits, info)
	o.must(err)
	o.must(o.repository().SetHead(config.Draft, commit))
	return commit
}

// publish publishes the draft with further files, and returns the commit.
func (o office) publish(files config.Tree) string {
	o.t.Helper()
	if files != nil {
		o.draft(files)
	}
	published := o.Publish(o.t)
	if published.State != "published" {
		o.t.Fatalf("the publication is %+v", published)
	}
	o.Settle(o.t)
	return published.Commit
}

func (o office) revert(commit string) {
	apptest.Post[any](o.t, o.App, "/config/revert", apptest.Fields{"commit": commit})
}

func (o office) file(path string) string {
	return apptest.Get[site.ConfigFile](o.t, o.App, "/config/file?path="+path).Text
}

// edited returns a file of the draft with pairs of texts replaced.
func (o office) edited(path string, pairs ...string) string {
	return strings.NewReplacer(pairs...).Replace(o.file(path))
}

func (o office) effect() configedit.ConfigRemovals {
	o.t.Helper()
	o.Settle(o.t)
	return apptest.Get[configedit.ConfigRemovals](o.t, o.App, "/config/removals")
}

func (o office) replace(kind, field, key, successor string) configedit.ConfigReplacementResult {
	o.t.Helper()
	body := configedit.ConfigReplacement{Kind: kind, Field: field, Key: key, Successor: successor}
	return apptest.Post[configedit.ConfigReplacementResult](o.t, o.App, "/config/replace", body)
}

// says returns what a record shows in each field, including the removed ones.
func (o office) says(id string) map[string]string {
	o.t.Helper()
	view, shown := apptest.Get[site.RecordView](o.t, o.App, "/records/"+id), map[string]string{}
	for _, field := range slices.Concat(view.Fields, view.RemovedFields) {
		if shown[field.Name] = field.Display; field.Display == "" && field.Value != nil {
			shown[field.Name] = fmt.Sprint(field.Value)
		}
	}
	return shown
}

// holding returns the import of a record of any kind that has only one status or choice.
func (o office) holding(kind *record.Kind, field record.Definition, key string) record.Draft {
	id, space := uuid.New(), record.SiteSpace(o.Actor().Site)
	if kind.Shared {
		space = record.Organisation
	}
	op := map[record.Rule]record.Op{record.RuleState: record.OpTransition, record.RuleSet: record.OpAdd, record.RuleRegister: record.OpSet}
	return record.Draft{Space: space, Action: desk.ActionImport, OnBehalfOf: o.Actor().Person, Mutations: []record.Mutation{
		{Op: record.OpCreate, Record: id, Kind: kind.Name}, {Op: op[field.Rule], Record: id, Field: field.Name, Value: record.Text(key)},
	}}
}

func (o office) save(drafts []record.Draft) {
	_, err := o.Desk().Store().Append(o.t.Context(), drafts...)
	o.must(err)
	o.Settle(o.t)
}

// find returns the entry for an item, or the zero value.
func find(list []configedit.ConfigRemoval, kind, field, key string) configedit.ConfigRemoval {
	for _, entry := range list {
		if entry.Kind == kind && entry.Field == field && entry.Key == key {
			return entry
		}
	}
	return configedit.ConfigRemoval{}
}
