// Package savedview defines saved views: what somebody once chose to see of the records of a kind, under a name.
package savedview

import (
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
)

// View is the name of the kind.
const View = "view"

// Names of the fields.
const (
	FieldTitle   = "title"
	FieldKinds   = "kinds"   // the kinds that it lists, with spaces between
	FieldFor     = "for"     // whom it is for: ForPerson, ForTeam or ForSite
	FieldTeam    = "team"    // of a view for a team
	FieldUsual   = "usual"   // the list opens with it
	FieldFilters = "filters" // each as lists take them: "field:value"
	FieldSearch  = "search"
	FieldStand   = "stand"   // open, all, mine …: what the filters narrow further
	FieldColumns = "columns" // their names, with spaces between
	FieldSort    = "sort"
	FieldGroup   = "group"
	FieldShown   = "shown" // ShownList, ShownBoard, ShownCalendar or ShownCards
	FieldBy      = "by"    // the field of a board's columns, or a calendar's date
)

// Whom a view is for. A person's own belongs to whoever made it.
const (
	ForPerson = "person"
	ForTeam   = "team"
	ForSite   = "site"
)

// How a view is drawn.
const (
	ShownList     = "list"
	ShownBoard    = "board"
	ShownCalendar = "calendar"
	ShownCards    = "cards"
)

// Kinds gives the definition. A view lives in its site's space: what it filters by is that site's work.
func Kinds() []record.Kind {
	text := func(name, label string) record.Definition {
		return record.Definition{Name: name, Label: label, Rule: record.RuleRegister, Type: record.TypeText}
	}
	kinds := text(FieldKinds, "Records")
	kinds.Required, kinds.Facet = true, true
	title := text(FieldTitle, "Name")
	title.Required = true
	return []record.Kind{{Name: View, Label: "Saved view", Title: FieldTitle, Fields: []record.Definition{
		title, kinds,
		{Name: FieldFor, Label: "For", Rule: record.RuleRegister, Type: record.TypeChoice, Required: true, Facet: true, Choices: []record.Choice{
			{Key: ForPerson, Label: "Me"}, {Key: ForTeam, Label: "A team"}, {Key: ForSite, Label: "The site"},
		}},
		{Name: FieldTeam, Label: "Team", Rule: record.RuleRegister, Type: record.TypeRef, Target: identity.Team, Facet: true},
		{Name: FieldUsual, Label: "Opens first", Rule: record.RuleRegister, Type: record.TypeFlag},
		{Name: FieldFilters, Label: "Filters", Rule: record.RuleSet, Type: record.TypeText},
		text(FieldSearch, "Search"),
		text(FieldStand, "View"),
		text(FieldColumns, "Columns"),
		text(FieldSort, "Sorted by"),
		text(FieldGroup, "Grouped by"),
		{Name: FieldShown, Label: "Shown as", Rule: record.RuleRegister, Type: record.TypeChoice, Choices: []record.Choice{
			{Key: ShownList, Label: "List"}, {Key: ShownBoard, Label: "Board"}, {Key: ShownCalendar, Label: "Calendar"}, {Key: ShownCards, Label: "Cards"},
		}},
		text(FieldBy, "Columns or days by"),
	}}}
}

// Own reports whether mutations touch nothing but views that are, and stay, their author's own. Everybody may have those.
func Own(r record.Reader, author record.ID, mutations []record.Mutation) (bool, error) {
	made := map[record.ID]bool{}
	for i := range mutations {
		m := &mutations[i]
		if m.Op == record.OpCreate {
			made[m.Record] = m.Kind == View
		}
		if m.Op.Redacts() || sharedBy(m) {
			return false, nil
		}
		if made[m.Record] {
			continue
		}
		state, err := r.Committed(m.Record)
		if err != nil || state == nil || state.Kind != View || state.Created.Author != author || state.Shown(FieldFor).AsText() != ForPerson {
			return false, err
		}
	}
	return len(mutations) > 0, nil
}

// sharedBy reports whether a mutation makes a view one for others.
func sharedBy(m *record.Mutation) bool {
	return m.Field == FieldFor && m.Value.AsText() != ForPerson || len(m.With) > 0 // no honest program sets anything along with a view's field
}
