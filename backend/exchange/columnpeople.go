package exchange

import (
	"slices"
	"strings"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/exchange/shape"
	"holdfast/backend/exchange/vocabulary"
	"holdfast/backend/itsm/asset"
)

func (t *Table) isKnownPerson(name string) bool {
	return len(t.options.Directory.Match(identity.Person, name)) > 0
}

// namesTeam reports whether the name of an assignee, owner or user is that of a team in the row, the first rows or the site. Some tools
// repeat the group there until somebody takes the work. A team may also be named after its only member.
func (b *rowBuilder) namesTeam(field record.Definition, name string) bool {
	t := b.table
	if field.Target != identity.Person || !slices.Contains(responsibleFields, field.Name) || t.snipe != nil {
		return false
	}
	isSame := func(team string) bool { return strings.EqualFold(team, name) }
	column := slices.Index(t.targets, trait.FieldTeam)
	isTeam := column >= 0 && (isSame(t.cellOf(b.cells, trait.FieldTeam)) || slices.ContainsFunc(t.sample.columns[column], isSame)) ||
		len(t.options.Directory.Match(identity.Team, name)) > 0
	return isTeam && !vocabulary.IsEmptyName(name) && !t.isKnownPerson(name) && !shape.MentionsGivenName(name) &&
		(t.Tool != "" || t.isFreeForm(t.kind))
}

// responsibleFields name one person, for whom no team or department can stand in.
var responsibleFields = []string{trait.FieldOwner, trait.FieldAssignee, asset.FieldUser}

// partOf returns the part of a person that a column's heading names.
func (t *Table) partOf(column int) vocabulary.Part {
	return vocabulary.PartOf(t.Tool, t.Headings[column])
}

// partInMapping is partOf once the columns have their fields. Email addresses under any heading complete the names in another column.
func (t *Table) partInMapping(column int) vocabulary.Part {
	field, _ := t.kind.Field(t.targets[column])
	hasNames := func() bool {
		return slices.ContainsFunc(t.valuesOf(t.Mapping.Fields, field.Name), func(value string) bool {
			return !strings.Contains(value, "@")
		})
	}
	switch part := t.partOf(column); {
	case t.isPrincipalBesideAddress(column):
		return vocabulary.Principal
	case part == vocabulary.Whole && field.Target == identity.Person && field.Rule == record.RuleRegister &&
		!vocabulary.IsFallback(t.kind.Name, t.Headings[column]) && t.sample.columns[column].All(shape.IsEmail) && hasNames():
		return vocabulary.Address
	default:
		return part
	}
}

// isStrayUnit reports whether a cell among the names of people is that of a department. A whole column of them has been confirmed.
func (t *Table) isStrayUnit(column int, name string) bool {
	return slices.Contains(responsibleFields, t.targets[column]) && t.parts[column] == vocabulary.Whole && t.checksPeople[column] &&
		shape.IsUnitOrRole(name) && !t.isKnownPerson(name)
}

func (t *Table) notePeopleColumns() {
	t.checksPeople = make([]bool, len(t.Headings))
	for i, target := range t.targets {
		t.checksPeople[i] = slices.Contains(responsibleFields, target) && t.isFreeForm(t.kind) && t.misfit(t.kind, target, i) == ""
	}
}
