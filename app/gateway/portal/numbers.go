package portal

import (
	"slices"
	"strings"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/search"
	"holdfast/backend/engine/trait"
)

// numberHitsMax leaves room for records that only mention a number.
const numberHitsMax = 20

// openByNumber redirects to the record with the number in the URL, which may also be a provisional or a former one. A number that the
// visitor may not open gives the same errPageNotFound as one that does not exist.
func (v *visit) openByNumber() error {
	number := v.r.PathValue("number")
	hits, err := v.services.Search.Search(v.r.Context(), search.Request{Text: number, Limit: numberHitsMax, Exact: true})
	if err != nil {
		return errPageNotFound
	}
	for _, hit := range hits {
		state := v.records.Get(hit.ID)
		if state == nil || state.Archived {
			continue
		}
		numbers := append(state.Texts(record.FieldFormerNumbers), state.Text(trait.FieldNumber), v.services.Provisional(state))
		if !slices.ContainsFunc(numbers, func(one string) bool { return strings.EqualFold(one, number) }) {
			continue
		}
		if _, err := v.newRecordView(state); err == nil {
			return v.redirect("records/" + state.ID.String() + ratingQuery(v.r))
		}
	}
	return errPageNotFound
}
