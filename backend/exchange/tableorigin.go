package exchange

import (
	"regexp"
	"slices"

	"holdfast/backend/engine/record"
	"holdfast/backend/exchange/shape"
	"holdfast/backend/exchange/snipeit"
	"holdfast/backend/exchange/vocabulary"
	"holdfast/backend/itsm/change"
	"holdfast/backend/itsm/knowledge"
)

// isFreeForm reports whether a table was written neither by Holdfast nor by a tool whose other columns are known to be of no use.
func (t *Table) isFreeForm(kind *record.Kind) bool {
	// Each installation of ServiceNow has its own columns for changes and articles.
	isUnknown := t.Tool == "" || t.Tool == snipeit.Tool ||
		t.Tool == vocabulary.ServiceNow && (kind.Name == change.Change || kind.Name == knowledge.Article) && t.defaultKind == kind
	return t.snipe == nil && isUnknown && !slices.ContainsFunc(t.sample.columns, func(c shape.Column) bool {
		return len(c) > 0 && isHoldfastNumber(kind, c[0]) && !shape.IsCode(c[0]) && !numberWithYear.MatchString(c[0])
	})
}

// numberWithYear matches numbers such as INC-2024-001, which Holdfast does not assign.
var numberWithYear = regexp.MustCompile(`-(19|20)\d\d+-`)

// isTrusted reports whether Holdfast or a tool with a preset wrote the table, so that its headings have fixed meanings.
func (t *Table) isTrusted(kind *record.Kind) bool {
	return t.preset.For(kind.Name).Name != "" || !t.isFreeForm(kind)
}
