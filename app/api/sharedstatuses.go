package api

import (
	"slices"

	"holdfast/backend/engine/trait"
	"holdfast/backend/site"
)

// sharedStatuses joins the workflows of several kinds. A status that only a later kind has is placed before that kind's next status, so
// that the order of each workflow is kept. It returns nil for fewer than two kinds.
func sharedStatuses(v *site.Services, kinds []string) (shared []site.SharedStatus) {
	if len(kinds) < 2 {
		return nil
	}
	for _, kind := range kinds {
		at := len(shared)
		for _, choice := range slices.Backward(v.Choices(kind, trait.FieldStatus)) {
			status := site.KindStatus{Kind: kind, Key: choice.Key, Label: choice.Label}
			if same := slices.IndexFunc(shared, func(s site.SharedStatus) bool {
				return areEquivalent(v, s.Statuses[0], status)
			}); same >= 0 {
				shared[same].Statuses, at = append(shared[same].Statuses, status), same
			} else {
				shared = slices.Insert(
					shared, at, site.SharedStatus{Key: choice.Key, Phase: choice.Phase, Statuses: []site.KindStatus{status}},
				)
			}
		}
	}
	return shared
}

// areEquivalent reports whether the statuses of two kinds mean the same.
func areEquivalent(v *site.Services, a, b site.KindStatus) bool {
	first, hasFirst := v.Desk.Workflow(a.Kind)
	second, hasSecond := v.Desk.Workflow(b.Kind)
	if !hasFirst || !hasSecond {
		return false
	}
	key, _ := second.Equivalent(first, a.Key)
	return key == b.Key
}
