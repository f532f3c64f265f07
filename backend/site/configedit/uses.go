package configedit

import (
	"cmp"
	"context"
	"iter"
	"slices"
	"strings"
	"time"

	"holdfast/backend/desk"
	"holdfast/backend/engine/config"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/site"
)

// configUses finds the records and saved queries that use items of the configuration, among those that one reader may see.
type configUses struct {
	v       *Editor
	draft   *config.Comparison
	inForce map[config.ItemID]config.Item
	zone    *time.Location
	err     error // the first failure to read a record, after which none are found
}

func newConfigUses(v *Editor, draft *config.Comparison) *configUses {
	return &configUses{v: v, draft: draft, inForce: v.Repository.Published().Configuration().ItemsByID(), zone: v.Zone()}
}

func (u *configUses) isInForce(item config.Item) bool {
	_, exists := u.inForce[item.ItemID]
	return exists
}

// states yields the records with the given ids.
func (u *configUses) states(ctx context.Context, ids []record.ID) iter.Seq[*record.State] {
	return func(yield func(*record.State) bool) {
		for _, id := range ids {
			state, err := u.v.View(id)
			if u.err = cmp.Or(u.err, err, ctx.Err()); u.err != nil || state != nil && !yield(state) {
				return
			}
		}
	}
}

// holders returns the records that store an item and are in one of the phases, or in any for nil. It reads only the records for which the
// lists do not index the stored value.
func (u *configUses) holders(ctx context.Context, item config.Item, phases []string) (ids []record.ID) {
	wanted := map[string][]string{query.FacetKind: {item.Kind}}
	if phases != nil {
		wanted[query.FacetPhase] = phases
	}
	kind, known := u.v.Kinds.Kind(item.Kind)
	isAliased := known && item.Phase != "" && kind.StatusAlias != record.StatusAlias{}
	if table := u.v.Tables.For(item.Kind); table != nil && !item.IsField() && !isAliased && slices.Contains(table.Facets(), item.Field) {
		wanted[item.Field] = []string{item.Key}
		if ids = table.Matching(wanted); item.Phase == "" {
			return ids
		}
		wanted[item.Field] = []string{query.PhaseMerged, query.StatusConverted} // these keep their stored status
	}
	for state := range u.states(ctx, u.v.Desk.Having(item.Kind, wanted)) {
		if item.IsField() && len(state.Shown(item.Field)) > 0 ||
			!item.IsField() && (state.Text(item.Field) == item.Key || slices.Contains(state.Texts(item.Field), item.Key)) {
			ids = append(ids, state.ID)
		}
	}
	return ids
}

// movable returns the records that a successor applies to. Finished work keeps its status and its choices.
func (u *configUses) movable(ctx context.Context, item config.Item) []record.ID {
	if _, hasWorkflow := u.v.Desk.Workflow(item.Kind); item.IsField() || !hasWorkflow {
		return u.holders(ctx, item, nil)
	}
	return u.holders(ctx, item, []string{string(workflow.Open), string(workflow.Paused)})
}

// queryEdits returns, for each saved view, report or target that names an item, the edit that makes it name a successor. Other people's
// personal views are left out.
func (u *configUses) queryEdits(ctx context.Context, item config.Item, successor string) (edits []desk.Intent) {
	subject, _ := u.v.Kinds.Kind(item.Kind)
	for _, kind := range u.v.Kinds {
		for _, filters := range kind.Fields {
			if filters.Query == nil {
				continue
			}
			for state := range u.states(ctx, u.v.Desk.Having(kind.Name, map[string][]string{query.FacetKind: {kind.Name}})) {
				kinds := strings.Fields(state.Text(filters.Query.Kinds))
				applies := slices.Contains(kinds, item.Kind) || len(kinds) == 0 && subject.Has(trait.HasSLA)
				isPrivate := site.IsOthersView(u.v.Actor.Person, state)
				if mutations := queryMutations(state, &filters, subject, item, successor); applies && !isPrivate && len(mutations) > 0 {
					edits = append(edits, desk.Intent{Record: state.ID, Mutations: mutations})
				}
			}
		}
	}
	return edits
}

// queryMutations makes a saved query name a successor. A filter also keeps a removed status or choice, which finished records still have.
func queryMutations(
	state *record.State, filters *record.Definition, subject *record.Kind, item config.Item, successor string,
) (mutations []record.Mutation) {
	for _, filter := range state.Texts(filters.Name) {
		renamed := item.RenameInFilter(subject, filter, successor)
		if !slices.Contains(state.Texts(filters.Name), renamed) {
			mutations = append(mutations, record.Mutation{Op: record.OpAdd, Field: filters.Name, Value: record.Text(renamed)})
		}
		if renamed != filter && item.IsField() {
			mutations = append(mutations, record.Mutation{Op: record.OpRemove, Field: filters.Name, Value: record.Text(filter)})
		}
	}
	for _, name := range filters.Query.FieldLists {
		if renamed := item.RenameInList(subject, state.Text(name), successor); item.IsField() && renamed != state.Text(name) {
			mutations = append(mutations, state.SetMutation(name, record.Text(renamed)))
		}
	}
	return mutations
}
