package httpapi

import (
	"context"

	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/problem"
	problemservice "holdfast/backend/itsm/problem/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// WorkaroundSent says how many requesters received a workaround.
type WorkaroundSent struct {
	Told int `json:"told"`
}

type workaroundInput struct {
	web.ByID
	Body struct {
		Text      string   `json:"text,omitempty" doc:"the message; defaults to the problem's workaround"`
		Incidents []string `json:"incidents,omitempty" doc:"the ids of the incidents to notify; defaults to all open ones"`
	}
}

type createProblemInput struct {
	Body struct {
		Incidents []string       `json:"incidents" minItems:"1" doc:"the ids of the incidents"`
		Fields    map[string]any `json:"fields,omitempty" doc:"the problem's fields; title and service default to those of the first incident"`
	}
}

// createProblem creates a problem from incidents and links them to it.
func createProblem(ctx context.Context, r *site.ReadContext, in *createProblemInput) (none site.RecordView, err error) {
	incidents, err := site.ParseIDs(in.Body.Incidents)
	if err != nil {
		return none, err
	}
	kind, _ := r.Kinds.Kind(problem.Problem)
	pairs, err := r.ParseFieldValues(kind, in.Body.Fields)
	if err != nil {
		return none, err
	}
	fields := map[string]record.Value{}
	for _, pair := range pairs {
		fields[pair.Field] = pair.Value
	}
	return r.RecordResponse(problemservice.CreateFromIncidents(ctx, r.Desk, r.Actor, incidents, fields))
}

// sendWorkaround sends a workaround to the requesters of a problem's open incidents, or of the named ones, skipping those who already
// have it.
func sendWorkaround(ctx context.Context, r *site.ReadContext, state *record.State, in *workaroundInput) (none WorkaroundSent, err error) {
	only, err := site.ParseIDs(in.Body.Incidents)
	if err != nil {
		return none, err
	}
	notified, err := problemservice.SendWorkaround(ctx, r.Desk, r.Actor, state.ID, in.Body.Text, only...)
	return WorkaroundSent{notified}, err
}
