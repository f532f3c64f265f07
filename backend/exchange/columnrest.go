package exchange

import (
	"regexp"
	"slices"
	"strings"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/trait"
	"holdfast/backend/exchange/vocabulary"
	"holdfast/backend/format/tabular"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/change"
	"holdfast/backend/itsm/contract"
	"holdfast/backend/itsm/contract/licence"
	"holdfast/backend/itsm/contract/supplier"
)

// sensitiveHeading matches the normalised headings of columns that are imported only if the user maps them.
var sensitiveHeading = regexp.MustCompile(
	`bank|iban|account ?n(o|r|um)|routing|salary|ssn|birth|tax|credential|community|secret($|[^a])|token|contrasena|senha|wachtwoord|clave|chave|serial|` +
		`(key|pass|passe|pwd|activation ?code|licen[cs]e ?code)s?\b`,
)

// harmlessWords only look like sensitive ones, as "key" does where it means important.
var harmlessWords = regexp.MustCompile(
	`\bkey (risk|contact|feature|user|control|stakeholder|function|dependenc|finding|term|deliverable|date|metric|point)|taxonom|syntax|bypass`,
)

// isSensitive reports whether a normalised heading is that of a column that is imported only if the user maps it.
func isSensitive(heading string) bool {
	return sensitiveHeading.MatchString(harmlessWords.ReplaceAllString(heading, ""))
}

// keepsRest reports whether what fits no field goes into the additional details. Lists of people and tickets do not, because their other
// columns are often personal data.
func (t *Table) keepsRest() bool {
	return slices.Contains([]string{asset.Asset, licence.Licence, contract.Contract, supplier.Supplier, change.Change}, t.kind.Name) &&
		t.isFreeForm(t.kind)
}

// isRest reports whether an unmapped column is one that neither Holdfast's own lists have nor the user has left out.
func (t *Table) isRest(column int) bool {
	heading := t.Headings[column]
	_, isChosen := t.chosenField(heading)
	return !isChosen && !vocabulary.IsCommonListHeading(heading) && !isFieldOf(t.kind, heading) &&
		(t.keepsRest() || !vocabulary.IsDue(heading))
}

// mapRest maps the columns that have no field to the additional details. Any kind keeps there what a known heading announces, although
// its values or another column keep it from its field.
func (t *Table) mapRest() {
	if !t.isFreeForm(t.kind) || !canImportField(t.kind, trait.FieldOtherDetails) || slices.ContainsFunc(t.Headings, t.isDetailsHeading) {
		return
	}
	for i, heading := range t.Headings {
		_, isChosen := t.chosenField(heading)
		if t.FieldOf(heading) != "" || isChosen || heading == "" || heading[0] == '#' ||
			heading == t.Mapping.Key && !t.hasSeveralSources() ||
			t.secret[i] || isSensitive(vocabulary.Normalise(heading)) ||
			t.misfit(t.kind, fieldForHeading(t.kind, heading), i) == WarnRowNumbers {
			continue
		}
		if t.Doubts[heading] != "" || t.keepsRest() && t.isRest(i) {
			t.Mapping.Fields[heading] = trait.FieldOtherDetails
		}
	}
}

// isInName reports whether a column holds first or last names that the imported names of the first rows include.
func (t *Table) isInName(column int) bool {
	return t.kind.Name == identity.Person && t.parts[column].IsOfName() && !slices.ContainsFunc(t.sample.ahead, func(row tabular.Row) bool {
		return row.Problem.IsZero() && !strings.Contains(t.explicitTitle(row.Cells), strings.TrimSpace(row.Cells[column]))
	})
}

// noteUnusedColumns remembers why columns are not imported or need checking, so that each row can report it.
func (t *Table) noteUnusedColumns() {
	t.misfits = make([]string, len(t.Headings))
	for i, heading := range t.Headings {
		if t.exposesComments(i) {
			t.misfits[i] = WarnPublicComments
		}
		if t.targets[i] != "" || i == t.keyColumn || t.isInName(i) || t.decidesReaders(i) {
			continue
		}
		if len(t.sample.columns[i]) > 0 {
			t.misfits[i] = t.misfit(t.kind, fieldForHeading(t.kind, heading), i)
		}
		switch {
		case t.misfits[i] != "" || !t.isFreeForm(t.kind) && (t.Tool != vocabulary.GLPI || t.kind.Name != asset.Asset) || !t.isRest(i):
		case t.secret[i]:
			t.misfits[i] = WarnSecret
		case !t.sample.columns[i].Most(isLongText):
			t.misfits[i] = WarnUnusedColumn
		}
	}
}
