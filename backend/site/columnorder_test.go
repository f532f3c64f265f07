package site

import (
	"strings"
	"testing"

	"holdfast/backend/engine/record"
)

func TestNewFieldsFollowAllReleasedColumns(t *testing.T) {
	for _, c := range []struct{ kind, prefix, fields, want string }{
		{"incident", "INC", "number restricted_to title own_b own_a", "number title own_b own_a createdAt changedAt"},
		{"incident", "INC", "number new title restricted_to own_a", "number title own_a createdAt changedAt restricted_to new"},
		{"person", "", "new login title newer own_a", "title login own_a createdAt changedAt kind new newer"},
		{"unreleased", "", "title restricted_to new own_a", "title new own_a createdAt changedAt kind"},
	} {
		kind := record.Kind{Name: c.kind, Prefix: c.prefix}
		for name := range strings.FieldsSeq(c.fields) {
			kind.Fields = append(kind.Fields, record.Definition{Name: name, Rule: record.RuleRegister, Type: record.TypeText})
		}
		columns, err := TableColumns("test", &kind, nil, nil)
		var names []string
		for _, column := range columns {
			names = append(names, column.Name)
		}
		if got := strings.Join(names, " "); err != nil || got != c.want {
			t.Errorf("%s with %s has the columns %s, want %s: %v", c.kind, c.fields, got, c.want, err)
		}
	}
}
