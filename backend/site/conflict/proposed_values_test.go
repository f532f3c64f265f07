//holdfast:serial

package conflict

import (
	"fmt"
	"testing"

	"holdfast/backend/desk"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/record"
	"holdfast/backend/site"
)

func TestAProposalNamesFilesAndShowsWhatAnEmptyValueMeans(t *testing.T) {
	kind, _ := record.Catalogue(desk.BuiltIn().Kinds).Kind("person")
	files := attachment.Definition()
	kind = &record.Kind{Name: kind.Name, Fields: append([]record.Definition{files}, kind.Fields...)}
	inactive := &record.State{Fields: map[string]record.Field{"active": {Values: []record.Held{{Value: record.Flag(false)}}}}}
	file := attachment.File{Name: "log.txt", Media: "text/plain", Size: 3, Blob: record.Hash{1}}
	for want, m := range map[string]record.Mutation{
		"add[] [log.txt]":       {Op: record.OpAppend, Field: files.Name, Value: file.Value()},
		"replace[false] [true]": {Op: record.OpSet, Field: "active"},
		"erase[false] []":       {Op: record.OpRedact, Field: "active"},
		"replace[true] [false]": {Op: record.OpRestore},
	} {
		inactive.Archived = m.Op == record.OpRestore
		v, p := &Reviewer{Records: &site.Services{}}, addProposal(nil, kind, inactive, &m)[0]
		if got := fmt.Sprint(p.effect, displayValues(v, p, p.current), displayValues(v, p, p.proposed)); got != want {
			t.Errorf("%s %s is listed as %s, want %s", m.Op, m.Field, got, want)
		}
	}
}
