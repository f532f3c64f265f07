package exchange

import (
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
)

// recordRestricted is the reason for skipping a row of which the importing person has only the placeholder.
func recordRestricted() i18n.Text {
	return i18n.T("exchange.recordRestricted", "The record already exists and is restricted to a team that you are not a member of.")
}

// resolveRestriction returns a reference to the team that a cell of the restriction column names. Unlike resolve, it creates no team,
// which would have no members to read the record. problem is set unless exactly one team matches.
func (t *Table) resolveRestriction(item *Item, cell string) (value record.Value, problem i18n.Text, err error) {
	column := t.headingOf(record.FieldRestrictedTo)
	switch found := t.options.Directory.Match(identity.Team, cell); {
	case len(found) == 1:
		t.reportMatch(item, identity.Team, cell, found[0])
		return record.Ref(found[0].ID), i18n.Text{}, nil
	case len(found) > 1:
		return nil, t.ambiguityMessage(column, cell, identity.Team, len(found)), nil
	case isBlank(cell):
		return nil, i18n.Text{}, nil
	}
	return nil, i18n.T(
		"exchange.unknownRestriction",
		"The value “{{.value}}” in the column {{.column}} is not a known team, so the record cannot be restricted. Create the team with its members first.",
		"column", column, "value", cell,
	), nil
}

// rejectUnknownTeam sets the item's problem if it restricts its record to a team that is neither stored nor earlier in the file.
func (r *ExportReader) rejectUnknownTeam(item *Item) error {
	for i := range item.Mutations {
		m := &item.Mutations[i]
		if m.Field != record.FieldRestrictedTo || len(m.Value) == 0 || r.seen[m.Value.AsRef()] {
			continue
		}
		team, err := r.views.View(m.Value.AsRef())
		if err != nil {
			return err
		}
		if team == nil || team.Kind != identity.Team {
			item.Problem = i18n.T(
				"exchange.unknownLineRestriction",
				"The record is restricted to a team that exists neither here nor earlier in the file. Import the team first.",
			)
		}
	}
	return nil
}

// IsMatchedByField reports whether a column for a field can connect a row with a record that was created by hand.
func IsMatchedByField(kind *record.Kind, name string) bool {
	field, _ := kind.Field(name)
	return field.Rule == record.RuleUnique || name == kind.Title && isKnownByName(kind)
}
