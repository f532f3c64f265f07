package configedit

import (
	"context"
	"slices"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/config"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/site"
)

// ConfigRemovals is the effect that publishing the draft has on existing records, and on whatever else uses the configuration.
type ConfigRemovals struct {
	Statuses    []ConfigRemoval `json:"statuses" doc:"removed statuses that are in use"`
	Fields      []ConfigRemoval `json:"fields" doc:"removed custom fields that are in use"`
	Choices     []ConfigRemoval `json:"choices" doc:"removed choices, categories, roles, forms, calendars and the like that are in use"`
	Refused     []ConfigRemoval `json:"refused" doc:"fields with a new type and statuses with a new phase; their successor is a new key"`
	Prospective []ConfigRemoval `json:"prospective" doc:"changes that apply to existing records from now on, such as useful lives"`
	Leftovers   []ConfigRemoval `json:"leftovers" doc:"what was removed earlier, while records could still move to a successor"`
}

// ConfigRemoval is an item of the configuration that is removed or changed, with the places where it is used.
type ConfigRemoval struct {
	Kind     string     `json:"kind"`
	Key      string     `json:"key"`
	Label    string     `json:"label"`
	Records  int        `json:"records" doc:"the number of records that use it, among those that you can read on this device"`
	Examples []site.Ref `json:"examples" doc:"up to five of these records"`

	Field      string            `json:"field" doc:"the field that stores it; equal to key for a custom field"`
	FieldLabel string            `json:"fieldLabel"`
	Files      []string          `json:"files" doc:"the draft's files that name it"`
	Queries    []site.Ref        `json:"queries" doc:"the saved views, reports and targets that name it"`
	Successors []ConfigSuccessor `json:"successors"`
	Effect     i18n.Text         `json:"effect,omitzero" doc:"explains a refused or prospective change"`
}

// ConfigSuccessor is an item that can take the place of a removed one.
type ConfigSuccessor struct {
	Key       string `json:"key"`
	Label     string `json:"label"`
	Records   int    `json:"records" doc:"how many records would move: unfinished ones or, for a field, those whose value converts exactly"`
	Suggested bool   `json:"suggested" doc:"it has the same label"`
}

const removalExamplesMax = 5

// ListRemovals fails if the draft has errors in the files that define statuses, fields or choices.
func ListRemovals(ctx context.Context, r *Editor) (ConfigRemovals, error) {
	none := []ConfigRemoval{}
	all := ConfigRemovals{none, none, none, none, none, none}
	draft, err := r.Repository.CompareDraft(ctx)
	if err != nil {
		return all, err
	}
	uses := newConfigUses(r, draft)
	for _, change := range draft.Reinterpreted() {
		refused := uses.describeChange(ctx, change)
		refused.Successors = []ConfigSuccessor{{Key: draft.UnusedName(change.Item), Label: change.Label}}
		all.Refused = append(all.Refused, refused)
	}
	for _, change := range draft.Prospective() {
		if described := uses.describeChange(ctx, change); described.Records > 0 || change.IsGeneral {
			all.Prospective = append(all.Prospective, described)
		}
	}
	var unrecorded []ConfigRemoval
	for _, item := range draft.Removed() {
		if !uses.isInForce(item) {
			all.Leftovers = append(all.Leftovers, uses.describeLeftover(ctx, item)...)
			continue
		}
		switch removal := uses.describeRemoval(ctx, item); {
		case removal.Records+len(removal.Files)+len(removal.Queries) == 0:
		case item.IsField():
			all.Fields = append(all.Fields, removal)
		case item.Phase != "":
			all.Statuses = append(all.Statuses, removal)
		case removal.Records > 0:
			all.Choices = append(all.Choices, removal)
		default:
			unrecorded = append(unrecorded, removal)
		}
	}
	for _, removal := range unrecorded { // many kinds share a choice, and one entry is enough for its files and queries
		if !slices.ContainsFunc(all.Choices, removal.isCoveredBy) {
			all.Choices = append(all.Choices, removal)
		}
	}
	return all, uses.err
}

func (r *ConfigRemoval) isCoveredBy(other ConfigRemoval) bool {
	return r.Field == other.Field && r.Key == other.Key && slices.Equal(r.Files, other.Files) &&
		!slices.ContainsFunc(r.Queries, func(query site.Ref) bool { return !slices.Contains(other.Queries, query) })
}

func (u *configUses) describeChange(ctx context.Context, change config.Change) ConfigRemoval {
	described := newConfigRemoval(u.v, change.Item, u.holders(ctx, change.Item, nil))
	described.Effect = change.What
	return described
}

func (u *configUses) describeRemoval(ctx context.Context, item config.Item) ConfigRemoval {
	ids := u.holders(ctx, item, nil)
	removal := newConfigRemoval(u.v, item, ids)
	removal.Files = append(removal.Files, u.draft.FilesUsing(item)...)
	for _, edit := range u.queryEdits(ctx, item, "?") {
		removal.Queries = append(removal.Queries, *u.v.Ref(edit.Record))
	}
	if !item.IsField() {
		ids = u.movable(ctx, item)
	}
	removal.Successors = u.describeSuccessors(ctx, item, u.draft.After.Successors(item), ids)
	return removal
}

// describeLeftover returns one entry for an item that was removed earlier, or none if no record waits for a successor. A field only waits
// for one with the same label.
func (u *configUses) describeLeftover(ctx context.Context, item config.Item) []ConfigRemoval {
	successors := slices.DeleteFunc(u.draft.After.Successors(item), func(successor config.Item) bool {
		return !u.isInForce(successor) || item.IsField() && successor.Label != item.Label
	})
	if len(successors) == 0 {
		return nil
	}
	ids := u.movable(ctx, item)
	leftover := newConfigRemoval(u.v, item, ids)
	leftover.Successors = u.describeSuccessors(ctx, item, successors, ids)
	if !slices.ContainsFunc(leftover.Successors, func(s ConfigSuccessor) bool { return s.Records > 0 }) {
		return nil
	}
	return []ConfigRemoval{leftover}
}

// LeftoverChecks returns failed checks while unfinished records have a removed status or choice that could be replaced, or a removed class.
// Anybody but an administrator is told only of restricted records, which administrators may be unable to read.
func LeftoverChecks(ctx context.Context, r *Editor) (checks []site.Check) {
	rules := r.Desk.Rulebook()
	if rules.Configuration == nil {
		return nil
	}
	published := &config.Comparison{Before: rules.Lineage, After: rules.Configuration}
	uses, left, classless := newConfigUses(r, published), map[record.ID]bool{}, map[record.ID]bool{}
	isAdministrator := r.Desk.IsAdministrator(r.Desk.Views(), r.Actor.Person)
	for _, item := range slices.DeleteFunc(published.Removed(), config.Item.IsField) {
		ids, found := uses.movable(ctx, item), left
		if item.Field == "class" && r.Kinds.Has(item.Kind, trait.HasDependencies) { // unlike a request, an asset does not finish by itself
			found = classless
		} else if len(ids) == 0 || len(published.After.Successors(item)) == 0 {
			continue
		}
		for _, id := range ids {
			if row, _ := r.Tables.Row(id); isAdministrator || row.Space.IsRestricted() {
				found[id] = true
			}
		}
	}
	if len(classless) > 0 {
		checks = append(checks, site.Check{Name: "removed_classes", Count: len(classless), Sentence: i18n.T(
			"retirement.removedClasses", "Assets that still have a removed class: {{.count}}. Change their class in the asset list.",
			"count", len(classless),
		)})
	}
	if len(left) == 0 {
		return checks
	}
	return append(checks, site.Check{Name: "removed_values", Count: len(left), Sentence: i18n.T(
		"retirement.removedValues",
		"Records that still have a removed status or choice: {{.count}}. Update them under Configuration → Review and publish.",
		"count", len(left),
	)})
}

func (u *configUses) describeSuccessors(ctx context.Context, item config.Item, all []config.Item, movable []record.ID) []ConfigSuccessor {
	described := make([]ConfigSuccessor, len(all))
	for i, successor := range all {
		described[i] = ConfigSuccessor{successor.Name(), successor.Label, len(movable), successor.Label == item.Label}
	}
	if item.IsField() && len(all) > 0 {
		for state := range u.states(ctx, movable) {
			for i, successor := range all {
				if u.conversion(state, item, successor) == nil {
					described[i].Records--
				}
			}
		}
	}
	return described
}

func newConfigRemoval(v *Editor, item config.Item, ids []record.ID) ConfigRemoval {
	removal := ConfigRemoval{
		Kind: item.Kind, Key: item.Name(), Label: item.Label, Records: len(ids), Field: item.Field, FieldLabel: item.Definition.Label,
		Examples: []site.Ref{}, Files: []string{}, Queries: []site.Ref{}, Successors: []ConfigSuccessor{},
	}
	for _, id := range ids[:min(len(ids), removalExamplesMax)] {
		removal.Examples = append(removal.Examples, *v.Ref(id))
	}
	return removal
}
