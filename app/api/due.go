package api

import (
	"context"
	"net/http"
	"slices"
	"time"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/backend/trait"
	"holdfast/backend/workflow"
)

// DueList is what the person of this device is to look at.
type DueList struct {
	Due []DueRecord `json:"due" doc:"the earliest first"`
}

// DueRecord is one of them.
type DueRecord struct {
	Record LinkedView `json:"record"`
	What   string     `json:"what" doc:"is to be done, in words"`
	On     time.Time  `json:"on,omitzero"`
}

// daysAhead is how long before its day a review is shown.
const daysAhead = 14

func (s *server) registerDue(api huma.API) {
	operation(api, http.MethodGet, "/due", "list-due", "Your reviews of the coming two weeks, and those that are late", read(s, (*reading).due))
}

func (r *reading) due(context.Context, *none) (DueList, error) {
	list := DueList{Due: []DueRecord{}}
	for _, kind := range r.Kinds.Having(trait.Reviewed) {
		for _, state := range r.shelf.Naming(kind, trait.FieldOwner, r.Actor.Person) {
			on := state.Time(trait.FieldReviewOn)
			if !on.IsZero() && on.Before(r.now.AddDate(0, 0, daysAhead)) && r.Desk.PhaseOf(state) != string(workflow.Closed) {
				list.Due = append(list.Due, DueRecord{r.linked(state.ID), "To be reviewed", on})
			}
		}
	}
	slices.SortStableFunc(list.Due, func(a, b DueRecord) int { return a.On.Compare(b.On) })
	return list, nil
}
