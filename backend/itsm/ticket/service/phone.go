package service

import (
	"context"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/ticket"
	"holdfast/backend/itsm/ticket/visit"
	"holdfast/backend/site"
	"holdfast/backend/site/phone"
)

const OpPhoneJob = "api.phoneJob"

// The fields that a phone edits with the generic actions.
var (
	phoneTicketFields = []string{trait.FieldStatus, ticket.FieldLocation}
	phoneVisitFields  = []string{visit.FieldDeparted, visit.FieldArrived, visit.FieldLeft, visit.FieldWorkDone}
)

// LoadJob returns the ticket or task that a phone's action concerns. It need not be assigned to the person any more.
func LoadJob(ctx context.Context, v *site.Services, id string) (*record.State, error) {
	state, err := v.FindRecord(ctx, id)
	if err == nil && !IsJobKind(state.Kind) {
		err = fault.New(fault.Invalid, OpPhoneJob, i18n.T("visit.notAJob", "This can only be added to a ticket or a task."))
	}
	return state, err
}

// LoadVisit returns the visit or time entry that a phone's action edits.
func LoadVisit(ctx context.Context, v *site.Services, id record.ID) (*record.State, error) {
	state, err := v.FindRecord(ctx, id.String())
	if fault.Is(err, fault.NotFound) || err == nil && state.Kind != visit.Visit {
		err = fault.New(fault.NotFound, OpPhoneJob, i18n.T(
			"visit.notSaved", "The visit has not been saved. If its start is listed as not applied, try that again first.",
		))
	}
	return state, err
}

// PhoneCommentInput is the input of the actions "note" and "reply".
type PhoneCommentInput struct {
	Text string `json:"text"`

	SawConflict bool `json:"sawConflict,omitempty" doc:"the author of a reply knew that their change of status was parked"`
}

func NoteFromPhone(ctx context.Context, v *site.Services, action phone.Action, in *PhoneCommentInput) error {
	job, err := LoadJob(ctx, v, action.Record.String())
	if err == nil {
		_, err = v.Desk.AddComment(ctx, v.Actor, job.ID, trait.FieldNotes, in.Text, action.ID)
	}
	return err
}
