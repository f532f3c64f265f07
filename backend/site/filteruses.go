package site

import (
	"slices"
	"strings"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/config"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/savedview"
	"holdfast/backend/engine/succession"
	"holdfast/backend/engine/trait"
)

// filterUses returns the saved views, reports and targets whose filters name a record or one of its duplicates.
func filterUses(r *ReadContext, target *record.State) []desk.Use {
	own := []string{target.ID.String(), target.Text(trait.FieldNumber)}
	if kind, known := r.Kinds.Kind(target.Kind); known {
		own = append(own, target.Text(kind.Title))
	}
	isMeant := func(named config.NamedRecord) bool {
		named.Name = desk.NameIn(r.Desk, target, named.Name)
		return named.Kind == target.Kind && (slices.Contains(r.Cache.WithSurvivors(named.Kind, named.Name), target.ID) ||
			slices.ContainsFunc(own, func(name string) bool { return strings.EqualFold(name, named.Name) }))
	}
	return savedQueries(r, func(_ *record.State, names []config.NamedRecord) bool { return slices.ContainsFunc(names, isMeant) })
}

// outdatedNamedMax limits the titles in the sentence of FilterChecks.
const outdatedNamedMax = 5

// FilterChecks returns a failed check while a saved query filters by a record that has been given a successor since the query's last edit,
// and not by that successor. Only the query's author and administrators are told.
func FilterChecks(r *ReadContext) []Check {
	isAdministrator := r.Desk.IsAdministrator(r.Desk.Views(), r.Actor.Person)
	isOutdated := func(saved *record.State, names []config.NamedRecord) bool {
		if !isAdministrator && saved.Created.Author != r.Actor.Person {
			return false
		}
		var ids []record.ID
		for _, named := range names {
			for _, id := range r.Desk.Named(named.Kind, "", named.Name) {
				ids = append(ids, r.Cache.Successor(id, succession.Everything))
			}
		}
		for _, id := range fieldFilters(r.Kinds, saved) {
			ids = append(ids, r.Cache.Successor(id, succession.Everything))
		}
		return slices.ContainsFunc(ids, func(id record.ID) bool {
			return !slices.Contains(ids, r.Cache.Successor(id, succession.OpenWork)) &&
				saved.Changed.At <= r.Cache.Get(id).Origin(succession.Field).At
		})
	}
	var titles []string
	for _, use := range savedQueries(r, isOutdated) {
		for _, saved := range r.Refs(use.Records) {
			titles = append(titles, saved.Title)
		}
	}
	if len(titles) == 0 {
		return nil
	}
	slices.SortFunc(titles, r.CompareNames)
	return []Check{{Name: "outdated_filters", Count: len(titles), Sentence: i18n.T(
		"retirement.outdatedFilters",
		"Saved views and reports that filter by a replaced record: {{.count}}, including {{.titles}}. Add its successor to their filters.",
		"count", len(titles), "titles", strings.Join(titles[:min(len(titles), outdatedNamedMax)], ", "),
	)}}
}

// fieldFilters returns the records by which a saved query filters in fields of their own, such as a report's team. Those that pass to a
// successor are left out.
func fieldFilters(kinds record.Catalogue, saved *record.State) (ids []record.ID) {
	kind, _ := kinds.Kind(saved.Kind)
	for _, field := range kind.Fields {
		if field.Rule == record.RuleRegister && field.Meaning == record.Statement && saved.Ref(field.Name) != (record.ID{}) {
			ids = append(ids, saved.Ref(field.Name))
		}
	}
	return ids
}

// savedQueries returns the reader's and the shared views, reports and targets that wanted accepts, given the names in their filters.
func savedQueries(r *ReadContext, wanted func(saved *record.State, names []config.NamedRecord) bool) (uses []desk.Use) {
	for k := range r.Kinds {
		kind := &r.Kinds[k]
		at := slices.IndexFunc(kind.Fields, func(field record.Definition) bool { return field.Query != nil })
		if at < 0 {
			continue
		}
		use := desk.Use{Kind: kind, Field: &kind.Fields[at]}
		for _, saved := range r.Cache.Find(kind.Name, nil) {
			names := config.NamedInFilters(r.Kinds, saved.Texts(use.Field.Name), saved.Text(use.Field.Query.Divisor))
			if !IsOthersView(r.Actor.Person, saved) && wanted(saved, names) {
				use.Records = append(use.Records, saved.ID)
			}
		}
		if len(use.Records) > 0 {
			uses = append(uses, use)
		}
	}
	return uses
}

// IsOthersView reports whether a record is the personal view of somebody other than the reader.
func IsOthersView(reader record.ID, state *record.State) bool {
	return state.Text(savedview.FieldFor) == savedview.ForPerson && state.Created.Author != reader
}
