package httpapi

import (
	"cmp"
	"context"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/app/api"
	"holdfast/backend/core/fault"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm/governance"
	"holdfast/backend/itsm/integration/connection"
	"holdfast/backend/itsm/ticket/visit"
)

// DryRun says what a retention rule would remove now.
type DryRun struct {
	Before    time.Time        `json:"before" doc:"records that were closed or, of people, made inactive before this"`
	Total     int              `json:"total"`
	Records   []api.LinkedView `json:"records" doc:"the oldest 100, which one run takes"`
	Texts     int              `json:"texts" doc:"with files, in those"`
	MayRemove bool             `json:"mayRemove"`
	places    []RemovedPlace
}

type retentionInput struct {
	api.ByID
	api.Reader
	Body struct {
		Records []string `json:"records" doc:"those of the dry run: nothing else is removed"`
	}
}

const recordsInOneRun = 100

func (s routes) registerRetention(router huma.API) {
	api.Handle(router, http.MethodGet, "/retention-rules/{id}/run", "retention-dry-run", "What a retention rule would remove", api.WithReading(s.Server, api.Localized(dryRun)))
	api.Handle(router, http.MethodPost, "/retention-rules/{id}/run", "retention-run", "Remove that for good", api.WithReading(s.Server, api.Localized(runRetention)))
}

// endOf gives when a record ceased to be in use; zero: it has not.
func endOf(r *api.Reading, state *record.State) time.Time {
	switch {
	case r.Desk.PhaseOf(state) == string(workflow.Closed):
		return cmp.Or(state.Time(trait.FieldClosedAt), state.Time(trait.FieldResolvedAt), state.Origin(trait.FieldStatus).When().Time())
	case state.Kind == identity.Person && !identity.Works(state):
		return state.Origin(identity.FieldActive).When().Time()
	case state.Kind == visit.Visit || state.Kind == connection.KindMail:
		return state.Created.When().Time()
	}
	return time.Time{}
}

func dryRun(ctx context.Context, r *api.Reading, in *api.LocalizedByID, reader api.Localizer) (run DryRun, err error) {
	rule, err := r.Find(ctx, governance.KindRetention, in.ID)
	if err != nil {
		return run, err
	}
	months := rule.Integer(governance.FieldKeepMonths)
	if months < 1 || months > 1200 {
		return run, fault.New(fault.Invalid, "api.dryRun", "Records are kept for 1 to 1,200 months.")
	}
	run.Before, run.Records = r.AsOf.In(reader.Location).AddDate(0, -int(months), 0), []api.LinkedView{}
	ids, err := allWritten(ctx, r, rule.Text(governance.FieldRecords), reader)
	if err != nil {
		return run, err
	}
	due, err := outlivedAmong(ctx, r, ids, run.Before)
	if err != nil {
		return run, err
	}
	run.Total = len(due)
	for _, one := range due[:min(len(due), recordsInOneRun)] {
		run.Records = append(run.Records, r.LinkedView(one.id))
		run.places = append(run.places, one.places...)
	}
	run.Texts = len(run.places)
	run.MayRemove, err = mayRemove(r)
	return run, err
}

// outlivedRecord is one that a rule takes, with what it takes of it.
type outlivedRecord struct {
	id     record.ID
	places []RemovedPlace
}

// outlivedAmong gives those of some records that ended before an instant, in their order.
func outlivedAmong(ctx context.Context, r *api.Reading, ids []record.ID, before time.Time) ([]outlivedRecord, error) {
	all, order := make([]outlivedRecord, len(ids)), make(map[record.ID]int, len(ids))
	for i, id := range ids {
		order[id] = i
	}
	err := r.Store.EachView(ctx, func(state *record.State) error {
		if at, listed := order[state.ID]; listed && cmp.Or(endOf(r, state), before).Before(before) {
			all[at] = outlivedRecord{state.ID, writtenIn(r, state)}
		}
		return nil
	})
	return slices.DeleteFunc(all, func(one outlivedRecord) bool { return len(one.places) == 0 }), err
}

// writtenIn gives what people wrote in a record, and attached to it.
func writtenIn(r *api.Reading, state *record.State) (places []RemovedPlace) {
	kind, _ := r.Kinds.Kind(state.Kind)
	for _, p := range governance.Passages(kind, state) {
		if p.Written(kind.Name) && offered(kind.Name, &p) {
			places = append(places, RemovedPlace{Record: state.ID.String(), Field: p.Field.Name, Item: api.IDOrEmpty(p.Item)})
		}
	}
	return places
}

func runRetention(ctx context.Context, r *api.Reading, in *retentionInput, reader api.Localizer) (Removals, error) {
	run, err := dryRun(ctx, r, &api.LocalizedByID{ByID: in.ByID}, reader)
	if err != nil {
		return Removals{}, err
	}
	seen := slices.DeleteFunc(run.places, func(p RemovedPlace) bool { return !slices.Contains(in.Body.Records, p.Record) })
	why := reader.Translatef("Retention rule: ended before %s", reader.Date(run.Before))
	done, err := removeAll(ctx, r, seen, why)
	if done.Removed > 0 {
		err = cmp.Or(err, noteRun(ctx, r, in.ID, seen[:done.Removed], reader))
	}
	return done, err
}

// noteRun writes on a rule which records a run took: an auditor asks for that. It names them by their numbers, or ids, as their titles are what went.
func noteRun(ctx context.Context, r *api.Reading, rule string, removed []RemovedPlace, reader api.Localizer) error {
	state, err := r.Find(ctx, governance.KindRetention, rule)
	if err != nil {
		return err
	}
	var numbers []string
	for _, place := range removed {
		entry, err := place.entry()
		if err != nil {
			return err
		}
		numbers = append(numbers, cmp.Or(r.LinkedView(entry.record).Number, place.Record))
	}
	note := reader.Translatef("Texts and files removed for good: %d, of %s", len(removed), strings.Join(slices.Compact(numbers), ", "))
	_, err = r.Desk.Append(ctx, r.Actor, state, trait.FieldNotes, record.Named(map[string]record.Value{trait.ItemText: record.Text(note)}))
	return err
}
