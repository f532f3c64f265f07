package site

import (
	"maps"
	"slices"

	"holdfast/backend/engine/query"
	"holdfast/backend/engine/trait"
)

// SharedStatus is a status of a list that holds several kinds, with the equivalent status of each kind that has one.
type SharedStatus struct {
	Key      string       `json:"key" doc:"the key of the first of the statuses"`
	Phase    string       `json:"phase"`
	Statuses []KindStatus `json:"statuses"`
}

// KindStatus is a status in the workflow of one kind.
type KindStatus struct {
	Kind  string `json:"kind"`
	Key   string `json:"key"`
	Label string `json:"label"`
}

// keys returns the distinct keys of the equivalent statuses.
func (s SharedStatus) keys() (keys []string) {
	for _, status := range s.Statuses {
		if !slices.Contains(keys, status.Key) {
			keys = append(keys, status.Key)
		}
	}
	return keys
}

// SharedColumns returns a board's columns for shared statuses, followed by those of columns that belong to none of them, such as a status
// that was removed from a workflow.
func SharedColumns(v *Services, table *query.Table, q query.Request, shared []SharedStatus, columns []BoardColumn) ([]BoardColumn, error) {
	joined := make([]BoardColumn, 0, len(shared))
	for _, status := range shared {
		keys := status.keys()
		column := BoardColumn{
			FacetCount: FacetCount{Key: status.Key, Label: status.Statuses[0].Label}, Phase: status.Phase, Statuses: status.Statuses,
			Records: []Row{},
		}
		columns = slices.DeleteFunc(columns, func(own BoardColumn) bool {
			if !slices.Contains(keys, own.Key) || own.Count == 0 {
				return slices.Contains(keys, own.Key)
			}
			column.Count, column.Records = column.Count+own.Count, own.Records
			column.Keys = append(column.Keys, own.Key)
			return true
		})
		if len(column.Keys) > 1 { // the first records of several statuses have to be sorted together
			page, err := table.List(withFilter(q, trait.FieldStatus, column.Keys))
			if err != nil {
				return nil, err
			}
			column.Records = make([]Row, 0, len(page.Rows))
			for i := range page.Rows {
				column.Records = append(column.Records, v.RowView(table, &page.Rows[i]))
			}
		}
		joined = append(joined, column)
	}
	return append(joined, columns...), nil
}

// withFilter returns a request in which a facet is filtered by the given keys instead of its own.
func withFilter(q query.Request, facet string, keys []string) query.Request {
	filters := map[string][]string{}
	maps.Copy(filters, q.Filters)
	filters[facet] = keys
	q.Filters = filters
	return q
}

// sharedStatuses joins the workflows of several kinds. A status that only a later kind has is placed before that kind's next status, so
// that the order of each workflow is kept. It returns nil for fewer than two kinds.
func sharedStatuses(v *Services, kinds []string) (shared []SharedStatus) {
	if len(kinds) < 2 {
		return nil
	}
	for _, kind := range kinds {
		at := len(shared)
		for _, choice := range slices.Backward(v.Choices(kind, trait.FieldStatus)) {
			status := KindStatus{Kind: kind, Key: choice.Key, Label: choice.Label}
			if same := slices.IndexFunc(shared, func(s SharedStatus) bool {
				return areEquivalent(v, s.Statuses[0], status)
			}); same >= 0 {
				shared[same].Statuses, at = append(shared[same].Statuses, status), same
			} else {
				shared = slices.Insert(
					shared, at, SharedStatus{Key: choice.Key, Phase: choice.Phase, Statuses: []KindStatus{status}},
				)
			}
		}
	}
	return shared
}

// areEquivalent reports whether the statuses of two kinds mean the same.
func areEquivalent(v *Services, a, b KindStatus) bool {
	first, hasFirst := v.Desk.Workflow(a.Kind)
	second, hasSecond := v.Desk.Workflow(b.Kind)
	if !hasFirst || !hasSecond {
		return false
	}
	key, _ := second.Equivalent(first, a.Key)
	return key == b.Key
}
