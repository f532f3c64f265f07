package httpapi

import (
	"context"

	integrationservice "holdfast/backend/itsm/integration/service"
	ticketservice "holdfast/backend/itsm/ticket/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// registerPhone adds the phone app's jobs, and the actions on them and their visits.
func (s routes) registerPhone(router *web.Router) {
	web.HandlePhoneData(router, "jobs", "Get the person's tickets and tasks with their visits",
		func(_ context.Context, v *site.Services) (ticketservice.PhoneJobs, error) {
			return ticketservice.BuildPhoneJobs(v, integrationservice.PhoneReplyRecipients)
		})
	web.HandlePhoneAction(router, "note", "Add an internal note to a job", ticketservice.NoteFromPhone)
	web.HandlePhoneAction(router, "reply", "Reply to a ticket's requester and the other participants", integrationservice.ReplyFromPhone)
	web.HandlePhoneAction(router, "photo", "Attach a photo to a job", ticketservice.PhotoFromPhone)
	web.HandlePhoneAction(router, "signature", "Attach a customer's signature to a job", ticketservice.SignatureFromPhone)
	web.HandlePhoneAction(router, "start-visit", "Create a visit with its departure or arrival", ticketservice.StartVisitFromPhone)
	web.HandlePhoneAction(router, "edit-parts", "Add or remove a visit's free-text parts", ticketservice.EditPartsFromPhone)
	web.HandlePhoneAction(router, "log-time", "Create a time entry", ticketservice.LogTimeFromPhone)
	web.HandlePhoneAction(router, "delete-time-entry", "Delete a time entry", ticketservice.DeleteTimeEntryFromPhone)
}
