package service

import (
	"context"
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/ticket/visit"
	"holdfast/backend/site"
	"holdfast/backend/site/phone"
)

// CreateVisit completes a creation as the actor's visit for a job, at the job's site and with further JSON values, and saves it.
func CreateVisit(ctx context.Context, v *site.Services, c desk.Creation, job *record.State, values map[string]any) error {
	kind, _ := v.Kinds.Kind(visit.Visit)
	pairs, err := v.ParseFieldValues(kind, values)
	if err != nil {
		return err
	}
	c.Kind, c.Site = visit.Visit, job.Space.Site()
	c.Fields = map[string]record.Value{
		visit.FieldTitle: job.Shown(trait.FieldTitle), visit.FieldFor: record.Ref(job.ID),
		visit.FieldTechnician: record.Ref(v.Actor.Person),
	}
	for _, pair := range pairs {
		c.Fields[pair.Field] = pair.Value
	}
	_, err = v.Desk.Create(ctx, v.Actor, c)
	return err
}

// PhoneVisitInput is the input of the action "start-visit".
type PhoneVisitInput struct {
	Job  string `json:"job" format:"uuid"`
	Step string `json:"step" enum:"set_off_at,arrived_at"`
	Time string `json:"time" format:"date-time" doc:"stored as it is, because a customer may have signed for it"`
	// StartWork is the phone's choice, because its later status changes start from the status that it shows.
	StartWork bool `json:"startWork,omitempty" doc:"also move a new ticket out of its initial status"`
}

func StartVisitFromPhone(ctx context.Context, v *site.Services, action phone.Action, in *PhoneVisitInput) error {
	job, err := LoadJob(ctx, v, in.Job)
	if err != nil {
		return err
	}
	creation := desk.Creation{ID: action.Record, Action: "start_visit"}
	if in.StartWork {
		creation.StartsWorkOn = job
	}
	return CreateVisit(ctx, v, creation, job, map[string]any{in.Step: in.Time})
}

// PhoneTimeEntryInput is the input of the action "log-time".
type PhoneTimeEntryInput struct {
	Job     string `json:"job" format:"uuid"`
	Minutes int64  `json:"minutes"`
	Day     string `json:"day" format:"date"`
	Note    string `json:"note"`
}

func LogTimeFromPhone(ctx context.Context, v *site.Services, action phone.Action, in *PhoneTimeEntryInput) error {
	job, err := LoadJob(ctx, v, in.Job)
	if err != nil {
		return err
	}
	values := map[string]any{visit.FieldLogged: float64(in.Minutes), visit.FieldLeft: in.Day, visit.FieldWorkDone: in.Note}
	return CreateVisit(ctx, v, desk.Creation{ID: action.Record}, job, values)
}

// PhoneDeletionInput is the input of the action "delete-time-entry".
type PhoneDeletionInput struct{}

func DeleteTimeEntryFromPhone(ctx context.Context, v *site.Services, action phone.Action, _ *PhoneDeletionInput) error {
	state, err := LoadVisit(ctx, v, action.Record)
	if err != nil || state.Archived {
		return err
	}
	if entry := visit.Read(state); !entry.IsTimeEntry() || entry.Technician != v.Actor.Person {
		return fault.New(
			fault.Invalid, OpPhoneJob, i18n.T("visit.notOwnEntry", "On a phone you can delete only your own time entries."),
		)
	}
	_, err = v.Edit(ctx, state.ID, "archive", record.Mutation{Op: record.OpArchive})
	return err
}

// PhonePartsInput is the input of the action "edit-parts".
type PhonePartsInput struct {
	Remove []string `json:"remove" doc:"entries as the author saw them; one whose quantity has changed since stays"`
	Add    []string `json:"add" doc:"such as 2.5 × Cable"`
}

func EditPartsFromPhone(ctx context.Context, v *site.Services, action phone.Action, in *PhonePartsInput) error {
	state, err := LoadVisit(ctx, v, action.Record)
	if err != nil {
		return err
	}
	var mutations []record.Mutation
	for _, part := range visit.Read(state).Parts {
		if slices.Contains(in.Remove, part) {
			mutations = append(mutations, record.Mutation{Op: record.OpRemove, Field: visit.FieldParts, Value: record.Text(part)})
		}
	}
	for _, part := range in.Add {
		mutations = append(mutations, record.Mutation{Op: record.OpAdd, Field: visit.FieldParts, Value: record.Text(part)})
	}
	if len(mutations) > 0 {
		_, err = v.Edit(ctx, state.ID, "edit", mutations...)
	}
	return err
}
