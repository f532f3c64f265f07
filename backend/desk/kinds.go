package desk

import (
	"slices"
	"strings"

	"holdfast/backend/engine/cannedresponse"
	"holdfast/backend/engine/clusterrecovery"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/policy"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/savedview"
	"holdfast/backend/engine/trait"
	"holdfast/backend/service/task"
)

// BuiltIn returns the kinds and workflows that exist without any area: identity, saved views, tasks, and the records that the cluster
// keeps about itself and its configuration.
func BuiltIn() Module {
	return Module{
		Kinds: slices.Concat(
			identity.Kinds(), clusterrecovery.Kinds(), savedview.Kinds(), cannedresponse.Kinds(), task.Kinds(), repositoryKinds(),
		),
		Workflows: task.Workflows(),
		Rules: map[string]KindRules{
			task.Task: {Cascade: openSuccessors, Together: []string{trait.FieldAssignee, trait.FieldStart, trait.FieldEnd}},
		},
		Effects: []Effect{{Stage: AfterEdit, Derive: mirrorTeams}, {Stage: AfterEdit, Derive: updateFollowers}},
		Guards:  protectedFactGuards(),

		AutomatedWriters: configuredWriters,
	}
}

// WithRestriction returns a copy of kinds in which the field that restricts a record to a team is added to every kind that belongs to a
// site, is confidential, or follows the restriction of another.
func WithRestriction(kinds record.Catalogue) record.Catalogue {
	added := map[string][]record.Definition{}
	for i := range kinds {
		if !kinds[i].Shared || kinds[i].Has(trait.Confidential) || len(kinds[i].RestrictedWith) > 0 {
			added[kinds[i].Name] = []record.Definition{{
				Name: record.FieldRestrictedTo, Label: "Restricted to", Rule: record.RuleRegister, Type: record.TypeRef,
				Target: identity.Team, Filter: true,
			}}
		}
	}
	return kinds.With(added)
}

// Actions returns the permissions of each kind that inherits another kind's (Kind.Like). The inherited permissions decide until some
// role in the configuration names a permission of the kind itself. The later permissions that belong to no kind come first.
func Actions(kinds record.Catalogue) []policy.Action {
	actions := policy.LaterActions()
	for _, kind := range kinds {
		if kind.Like == "" {
			continue
		}
		for _, action := range policy.ActionsOf(kind.Name, kind.Like, inSentence(kind.PluralLabel())) {
			if kind.Curated && action.Name == kind.Name+"."+policy.Create {
				action.Like = kind.Like + "." + policy.Edit
			}
			actions = append(actions, action)
		}
	}
	return actions
}

// inSentence lowercases an English label, unless it starts with an abbreviation such as "CAB".
func inSentence(label string) string {
	if first, _, _ := strings.Cut(label, " "); first == strings.ToUpper(first) {
		return label
	}
	return strings.ToLower(label)
}
