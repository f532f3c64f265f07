package httpapi

import (
	"context"

	"holdfast/app/api"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/ticket"
	"holdfast/backend/itsm/ticket/visit"
)

const opPhoneJob = "api.phoneJob"

// The fields that a phone edits with the generic actions.
var (
	phoneTicketFields = []string{trait.FieldStatus, ticket.FieldLocation}
	phoneVisitFields  = []string{visit.FieldDeparted, visit.FieldArrived, visit.FieldLeft, visit.FieldWorkDone}
)

// registerPhone adds the phone app's jobs, and the actions on them and their visits.
func (s routes) registerPhone(router *api.Router) {
	api.HandlePhoneData(router, "jobs", "Get the person's tickets and tasks with their visits", phoneJobs)
	api.HandlePhoneAction(router, "note", "Add an internal note to a job", s.noteFromPhone)
	api.HandlePhoneAction(router, "reply", "Reply to a ticket's requester and the other participants", s.replyFromPhone)
	api.HandlePhoneAction(router, "photo", "Attach a photo to a job", s.photoFromPhone)
	api.HandlePhoneAction(router, "signature", "Attach a customer's signature to a job", s.signatureFromPhone)
	api.HandlePhoneAction(router, "start-visit", "Create a visit with its departure or arrival", s.startVisitFromPhone)
	api.HandlePhoneAction(router, "edit-parts", "Add or remove a visit's free-text parts", s.editPartsFromPhone)
	api.HandlePhoneAction(router, "log-time", "Create a time entry", s.logTimeFromPhone)
	api.HandlePhoneAction(router, "delete-time-entry", "Delete a time entry", s.deleteTimeEntryFromPhone)
}

// LoadJob returns the ticket or task that a phone's action concerns. It need not be assigned to the person any more.
func LoadJob(ctx context.Context, s *api.Server, id string) (*record.State, error) {
	_, state, err := s.LoadRecord(ctx, opPhoneJob, id)
	if err == nil && !isJobKind(state.Kind) {
		err = fault.New(fault.Invalid, opPhoneJob, i18n.T("visit.notAJob", "This can only be added to a ticket or a task."))
	}
	return state, err
}

// LoadVisit returns the visit or time entry that a phone's action edits.
func LoadVisit(ctx context.Context, s *api.Server, id record.ID) (*record.State, error) {
	_, state, err := s.LoadRecord(ctx, opPhoneJob, id.String())
	if fault.Is(err, fault.NotFound) || err == nil && state.Kind != visit.Visit {
		err = fault.New(fault.NotFound, opPhoneJob, i18n.T(
			"visit.notSaved", "The visit has not been saved. If its start is listed as not applied, try that again first.",
		))
	}
	return state, err
}
