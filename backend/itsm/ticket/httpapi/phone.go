package httpapi

import (
	"context"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	ticketservice "holdfast/backend/itsm/ticket/service"
	"holdfast/backend/itsm/ticket/visit"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// registerPhone adds the phone app's jobs, and the actions on them and their visits.
func (s routes) registerPhone(router *web.Router) {
	web.HandlePhoneData(router, "jobs", "Get the person's tickets and tasks with their visits",
		func(_ context.Context, v *site.Services) (PhoneJobs, error) {
			return buildPhoneJobs(v, phoneReplyRecipients)
		})
	web.HandlePhoneAction(router, "note", "Add an internal note to a job", noteFromPhone)
	web.HandlePhoneAction(router, "reply", "Reply to a ticket's requester and the other participants", replyFromPhone)
	web.HandlePhoneAction(router, "photo", "Attach a photo to a job", photoFromPhone)
	web.HandlePhoneAction(router, "signature", "Attach a customer's signature to a job", signatureFromPhone)
	web.HandlePhoneAction(router, "start-visit", "Create a visit with its departure or arrival", startVisitFromPhone)
	web.HandlePhoneAction(router, "edit-parts", "Add or remove a visit's free-text parts", editPartsFromPhone)
	web.HandlePhoneAction(router, "log-time", "Create a time entry", logTimeFromPhone)
	web.HandlePhoneAction(router, "delete-time-entry", "Delete a time entry", deleteTimeEntryFromPhone)
}

// LoadJob returns the ticket or task that a phone's action concerns. It need not be assigned to the person any more.
func LoadJob(ctx context.Context, v *site.Services, id string) (*record.State, error) {
	state, err := v.FindRecord(ctx, id)
	if err == nil && !ticketservice.IsJobKind(state.Kind) {
		err = fault.New(fault.Invalid, ticketservice.OpPhoneJob, i18n.T("visit.notAJob", "This can only be added to a ticket or a task."))
	}
	return state, err
}

// LoadVisit returns the visit or time entry that a phone's action edits.
func LoadVisit(ctx context.Context, v *site.Services, id record.ID) (*record.State, error) {
	state, err := v.FindRecord(ctx, id.String())
	if fault.Is(err, fault.NotFound) || err == nil && state.Kind != visit.Visit {
		err = fault.New(fault.NotFound, ticketservice.OpPhoneJob, i18n.T(
			"visit.notSaved", "The visit has not been saved. If its start is listed as not applied, try that again first.",
		))
	}
	return state, err
}
