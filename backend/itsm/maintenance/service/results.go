package service

import (
	"context"
	"slices"
	"strconv"

	"github.com/google/uuid"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/maintenance"
	"holdfast/backend/site"
	"holdfast/backend/site/phone"
)

// The results and the status are two edits. Results only add up, so they never conflict with a colleague's or with a cancellation.
const (
	actionInspect = "inspect"
	actionFinish  = "finish_inspection"
)

// InspectionSubmission is a filled inspection form.
type InspectionSubmission struct {
	ID      string                                  `json:"id" format:"uuid" doc:"a retry with the same id saves nothing"`
	Answers map[string]maintenance.InspectionAnswer `json:"answers" doc:"by the key of their item"`
}

// SubmitInspection records the answers to the form that this device knows.
func SubmitInspection(ctx context.Context, r *site.ReadContext, state *record.State, in *InspectionSubmission) (site.RecordView, error) {
	id, err := site.ParseID(in.ID)
	if err != nil {
		return site.RecordView{}, err
	}
	kind, _ := r.Kinds.Kind(state.Kind)
	if missing := desk.MissingCustomFields(kind, state); len(missing) > 0 && r.Desk.IsActive(state) {
		return site.RecordView{}, invalid(i18n.T(
			"maintenance.missingField", "“{{.field}}” is required. Fill it in before you finish the inspection.",
			"field", i18n.Term(missing[0].Label),
		))
	}
	filled := PhoneInspectionInput{Items: formOf(r.Cache, state.Ref(maintenance.FieldPlan)), Answers: in.Answers}
	if err := saveResults(ctx, r.Services, state, phone.Action{ID: id, At: r.AsOf}, &filled); err != nil {
		return site.RecordView{}, err
	}
	return r.RecordResponse(r.Store.View(state.ID))
}

func formOf(records *desk.RecordCache, plan record.ID) []maintenance.InspectionItem {
	return maintenance.FormOf(records.Get(plan), records.Referring(maintenance.KindItem, maintenance.FieldPlan, plan))
}

// saveResults appends the results of a form with its photos, sets its custom fields, and finishes the inspection if it is still open.
func saveResults(
	ctx context.Context, v *site.Services, state *record.State, submission phone.Action, in *PhoneInspectionInput,
) error {
	const op = "api.inspect"
	results, problem := maintenance.Judge(in.Items, in.Answers)
	if !problem.IsZero() {
		return invalid(problem)
	}
	hasPhoto := slices.ContainsFunc(attachment.Of(state), func(f attachment.File) bool { return attachment.IsSafeImage(f.Media) }) ||
		slices.ContainsFunc(in.Photos, func(photo phone.PhonePhoto) bool { return attachment.IsSafeImage(photo.Media) })
	var entries []record.Mutation
	for _, result := range results {
		if result.Type == maintenance.Photo && result.Value != "" && !hasPhoto {
			return invalid(i18n.T("maintenance.noPhoto", "The photo for “{{.item}}” is missing. Attach it first.", "item", result.Label))
		}
		entries = append(entries, record.Mutation{
			Op: record.OpAppend, Record: state.ID, Field: maintenance.FieldResults, Value: result.Entry(),
			Item: uuid.NewSHA1(submission.ID, []byte(strconv.Itoa(result.Position))),
		})
	}
	if desk.HasAllEntries(state, entries[:1]) {
		return nil
	}
	fields, err := phone.CustomFieldDrafts(v, submission, state, in.Fields, in.Currency)
	if err != nil {
		return err
	}
	photos, err := phone.UploadsOf(v).ReceivePhotos(ctx, in.Photos)
	if err != nil {
		return err
	}
	for i, photo := range photos {
		entries = append(entries, record.Mutation{
			Op: record.OpAppend, Record: state.ID, Field: attachment.Field, Value: photo,
			Item: uuid.NewSHA1(submission.ID, []byte(in.Photos[i].ID)),
		})
	}
	drafts, err := v.Desk.EditDrafts(v.Actor, desk.Intent{
		Record: state.ID, Action: actionInspect, Mutations: entries, Blobs: attachment.Blobs(entries),
	})
	if err != nil {
		return err
	}
	drafts = append(drafts, fields...)
	if status, values := outcome(results, clock.At(submission.At)); state.Text(trait.FieldStatus) == maintenance.Open {
		finish := record.Draft{
			Space: state.Space, Author: v.Actor.Person, Action: actionFinish,
			Mutations: []record.Mutation{transition(state, status, values)},
		}
		if v.Desk.CheckLocally(op, finish) == nil { // otherwise the leader concludes it
			drafts = append(drafts, finish)
		}
	}
	_, err = v.Desk.Store().Append(ctx, drafts...)
	return err
}

// outcome returns the status and the values that follow from results. One failed item fails the inspection, whoever found it.
func outcome(results []maintenance.InspectionResult, at clock.Stamp) (status string, values map[string]record.Value) {
	status, values = maintenance.Passed, map[string]record.Value{maintenance.FieldInspectedAt: record.Instant(at)}
	if slices.ContainsFunc(results, func(r maintenance.InspectionResult) bool { return r.Failed }) {
		status = maintenance.Failed
	}
	for _, result := range results {
		if reading, err := strconv.ParseInt(result.Value, 10, 64); err == nil && result.Type == maintenance.Meter {
			values[asset.FieldMeter] = record.Integer(reading)
		}
	}
	return status, values
}

// isLateFinish reports whether somebody finishes an inspection whose status has changed meanwhile. followUp then concludes it.
func isLateFinish(_ *desk.Desk, r record.Reader, e *record.Edit) (bool, error) {
	if e.Action != actionFinish || len(e.Mutations) != 1 || e.Mutations[0].Op != record.OpTransition {
		return false, nil
	}
	m := &e.Mutations[0]
	state, err := r.Committed(m.Record)
	if !exists(state) || state.Kind != maintenance.KindInspection {
		return false, err
	}
	return state.Text(trait.FieldStatus) != maintenance.Open || !slices.Contains(m.Seen, state.Origin(trait.FieldStatus).Edit), nil
}
