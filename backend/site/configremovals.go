package site

import (
	"cmp"
	"context"
	"slices"

	"holdfast/backend/desk"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// ConfigRemovals lists what publishing the draft would remove from existing records.
type ConfigRemovals struct {
	Statuses []ConfigRemoval `json:"statuses" doc:"statuses that records are in"`
	Fields   []ConfigRemoval `json:"fields" doc:"custom fields for which records have a value"`
}

// ConfigRemoval is a status or a custom field that records use and the draft lacks.
type ConfigRemoval struct {
	Kind     string `json:"kind"`
	Key      string `json:"key"`
	Label    string `json:"label"`
	Records  int    `json:"records" doc:"the number of records that use it, among those that you can read on this device"`
	Examples []Ref  `json:"examples" doc:"up to five of these records"`
}

const removalExamplesMax = 5

// ListConfigRemovals fails if the draft has errors.
func ListConfigRemovals(ctx context.Context, r *ReadContext) (ConfigRemovals, error) {
	all := ConfigRemovals{Statuses: []ConfigRemoval{}, Fields: []ConfigRemoval{}}
	draft, _, err := r.Config.DraftDesks(ctx, "", "")
	if err != nil {
		return all, err
	}
	for _, kind := range draft.Kinds() {
		fields, err := removedFields(ctx, r.Services, &kind)
		if err != nil {
			return all, err
		}
		all.Fields = append(all.Fields, fields...)
		all.Statuses = append(all.Statuses, removedStatuses(r.Services, draft, kind.Name)...)
	}
	return all, nil
}

// removedStatuses returns the statuses of a kind that records are in and the draft's workflow lacks.
func removedStatuses(v *Services, draft *desk.Desk, kind string) (removed []ConfigRemoval) {
	published, hasWorkflow := v.Desk.Workflow(kind)
	if !hasWorkflow {
		return nil
	}
	kept := map[string]bool{}
	if drafted, exists := draft.Workflow(kind); exists {
		for _, status := range drafted.States() {
			kept[status.Key] = true
		}
	}
	for _, status := range published.States() {
		if kept[status.Key] {
			continue
		}
		listedAs := func(key string) []record.ID {
			return v.Desk.Having(kind, map[string][]string{query.FacetKind: {kind}, trait.FieldStatus: {key}})
		}
		merged := slices.DeleteFunc(listedAs(query.PhaseMerged), func(id record.ID) bool { // undoing the merge brings the status back
			return v.StoredStatus(id, query.PhaseMerged) != status.Key
		})
		if ids := slices.Concat(listedAs(status.Key), merged); len(ids) > 0 {
			removed = append(removed, newConfigRemoval(v, kind, status.Key, status.Label, ids))
		}
	}
	return removed
}

// removedFields returns the custom fields that have values and that the draft's definition of a kind lacks. For each removed field it reads
// all records of the kind, because the lists do not index every type of field.
func removedFields(ctx context.Context, v *Services, drafted *record.Kind) (removed []ConfigRemoval, err error) {
	for _, field := range v.Desk.Rulebook().Fields[drafted.Name] {
		if _, kept := drafted.Field(field.Name); kept {
			continue
		}
		var ids []record.ID
		for _, id := range v.Desk.Having(drafted.Name, map[string][]string{query.FacetKind: {drafted.Name}}) {
			state, err := v.Store.View(id)
			if err := cmp.Or(err, ctx.Err()); err != nil {
				return nil, err
			}
			if state != nil && (len(state.Shown(field.Name)) > 0 || len(state.Fields[field.Name].Elements) > 0) {
				ids = append(ids, id)
			}
		}
		if len(ids) > 0 {
			removed = append(removed, newConfigRemoval(v, drafted.Name, field.Name, field.Label, ids))
		}
	}
	return removed, nil
}

func newConfigRemoval(v *Services, kind, key, label string, ids []record.ID) ConfigRemoval {
	removal := ConfigRemoval{Kind: kind, Key: key, Label: label, Records: len(ids), Examples: []Ref{}}
	for _, id := range ids[:min(len(ids), removalExamplesMax)] {
		removal.Examples = append(removal.Examples, *v.Ref(id))
	}
	return removal
}
