package httpapi

import (
	"context"
	"net/http"

	"holdfast/backend/engine/trait"
	mailservice "holdfast/backend/itsm/mail/service"
	"holdfast/backend/itsm/ticket"
	ticketservice "holdfast/backend/itsm/ticket/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// register adds all of the area's routes.
func register(router *web.Router, s *web.Server) {
	web.Handle(
		router, http.MethodPost, "/tickets/{id}/emails", "send-ticket-email",
		"Send a reply to chosen recipients, a forward, or a message of a side conversation",
		web.WithRecordAndBody(s, site.AnyKind, mailservice.SendEmail),
	)
	web.Handle(
		router, http.MethodGet, "/tickets/supplier-contacts", "list-supplier-contacts",
		"List the email addresses of suppliers and their contacts", web.WithoutInput(s, mailservice.ListSupplierContacts),
	)

	web.Handle(
		router, http.MethodGet, "/dispatch", "dispatch-board",
		"List the planned visits of a day or a week by technician, and the unplanned jobs. To plan one, set its assignee, start and end",
		web.WithReadContext(s, ticketservice.BuildDispatchBoard),
	)
	web.HandleDownload(
		router, ticketservice.VisitCalendarPath, "visit-calendar", "Download a technician's planned visits", "text/calendar",
		web.WithDocument(s, visitCalendar),
	)

	web.Handle(
		router, http.MethodGet, "/handovers", "list-handovers", "List the last shift's handover notes for the user's teams",
		web.WithoutInput(s, ticketservice.ListHandovers),
	)
	web.Handle(
		router, http.MethodGet, "/handovers/attention", "list-attention",
		"List the tickets that are overdue, or are due or come off hold in the next shift, for a handover note",
		web.WithReadContext(s, ticketservice.ListAttention),
	)

	web.Handle(
		router, http.MethodGet, "/tickets/{id}/parts", "list-parts", "List a ticket's child tickets",
		web.OfRecord(s, site.AnyKind, ticketservice.ListChildTickets),
	)
	web.Handle(
		router, http.MethodPost, "/tickets/{id}/parts/answer", "answer-parts",
		"Reply to the requesters of all open child tickets, and optionally resolve the tickets; undo-changes reverts it",
		web.WithRecordAndBody(s, site.AnyKind, replyToChildren),
	)

	web.Handle(
		router, http.MethodPost, "/tickets/{id}/convert", "convert-ticket", "Convert an incident to a request, or a request to an incident",
		web.WithRecordAndBody(s, site.AnyKind, ticketservice.Convert),
	)
	web.Handle(
		router, http.MethodPost, "/tickets/{id}/split", "split-ticket", "Create a linked ticket from a message",
		web.WithRecordAndBody(s, site.AnyKind, ticketservice.Split),
	)

	web.HandlePhoneData(router, "jobs", "Get the person's tickets and tasks with their visits",
		func(_ context.Context, v *site.Services) (ticketservice.PhoneJobs, error) {
			return ticketservice.BuildPhoneJobs(v, mailservice.PhoneReplyRecipients)
		})
	web.HandlePhoneAction(router, "take", "Assign a ticket to the person", ticketservice.TakeFromPhone)
	web.HandlePhoneAction(router, "note", "Add an internal note to a job", ticketservice.NoteFromPhone)
	web.HandlePhoneAction(router, "reply", "Reply to a ticket's requester and the other participants", mailservice.ReplyFromPhone)
	web.HandlePhoneAction(router, "photo", "Attach a photo to a job", ticketservice.PhotoFromPhone)
	web.HandlePhoneAction(router, "signature", "Attach a customer's signature to a job", ticketservice.SignatureFromPhone)
	web.HandlePhoneAction(router, "start-visit", "Create a visit with its departure or arrival", ticketservice.StartVisitFromPhone)
	web.HandlePhoneAction(router, "edit-parts", "Add or remove a visit's free-text parts", ticketservice.EditPartsFromPhone)
	web.HandlePhoneAction(router, "log-time", "Create a time entry", ticketservice.LogTimeFromPhone)
	web.HandlePhoneAction(router, "delete-time-entry", "Delete a time entry", ticketservice.DeleteTimeEntryFromPhone)

	web.Handle(
		router, http.MethodGet, "/places", "list-places", "List the sites to which this device may move tickets",
		web.WithoutInput(s, listMoveTargets),
	)
	web.Handle(
		router, http.MethodPost, "/tickets/{id}/move", "move-ticket",
		"Move a ticket to another site; later replies and notes are forwarded to it",
		web.WithRecordAndBody(s, site.AnyKind, moveTicket),
	)

	web.Handle(
		router, http.MethodGet, "/clock-notices", "list-clock-notices",
		"List SLA warnings and breaches for the user's tickets and their teams' unassigned tickets",
		web.WithoutInput(s, ticketservice.ListSLANotices),
	)

	web.Handle(
		router, http.MethodPost, "/config/effects", "config-effects",
		"Preview how the draft configuration, with one unsaved file, would affect open tickets",
		web.WithReadContext(s.WithParts(), previewSLAImpact),
	)

	web.Handle(
		router, http.MethodGet, "/tickets/{id}/survey", "survey", "Get a ticket's satisfaction rating",
		web.WithID(s, ticketservice.GetSurvey),
	)
	web.Handle(
		router, http.MethodGet, "/ratings", "list-ratings", "List the latest satisfaction ratings with their comments",
		web.WithReadContext(s, ticketservice.ListRatings),
	)
	web.Handle(
		router, http.MethodPost, "/tickets/{id}/survey", "answer-survey", "Record the requester's rating",
		web.WithRecordAndBody(s, site.AnyKind, ticketservice.AnswerSurvey),
	)

	web.Handle(router, http.MethodGet, "/tickets", "list-tickets", "List incidents and requests with filters, sorting and counts",
		func(ctx context.Context, in *site.ListInput) (*web.Body[site.Page], error) {
			return s.ListPage(ctx, in, ticket.Incident, ticket.Request)
		})
	web.Handle(
		router, http.MethodGet, "/tickets/form", "ticket-form", "Get the form and templates for a new ticket",
		web.WithReadContext(s, ticketservice.GetTicketForm),
	)
	web.Handle(
		router, http.MethodGet, "/tickets/{id}", "get-ticket", "Get a ticket with its conversation, transitions and SLAs",
		web.OfRecord(s, site.AnyKind, getTicket),
	)
	web.Handle(
		router, http.MethodPost, "/tickets/{id}/take", "take-ticket",
		"Assign a ticket to the user; the first assignment to be committed wins", web.WithRecordAndBody(s, site.AnyKind, takeTicket),
	)
	web.Handle(
		router, http.MethodPost, "/tickets/{id}/start", "start-ticket",
		"Move a new ticket to the status in which it is worked on; any other ticket stays as it is",
		web.WithRecord(s, site.AnyKind, startTicket),
	)
	web.Handle(router, http.MethodPost, "/tickets/{id}/reply", "reply-ticket", "Reply to the requester", addEntry(s, trait.FieldReplies))
	web.Handle(router, http.MethodPost, "/tickets/{id}/note", "note-ticket", "Write an internal note", addEntry(s, trait.FieldNotes))

	web.Handle(
		router, http.MethodPost, "/tickets/{id}/messages/{item}/undo", "undo-ticket-message",
		"Retract one's own reply or note, unless it has been emailed", web.WithRecord(s, site.AnyKind, undoMessage),
	)

	web.HandleDownload(
		router, "/records/{id}/visits/report", "visit-report",
		"Download the visit report for a record, with times, parts, photos and signatures", site.MediaPDF, visitReport(s),
	)

	web.Handle(
		router, http.MethodGet, "/jobs", "list-jobs",
		"List the user's open tickets and tasks in the order of today's route", web.WithReadContext(s, listJobs),
	)
	web.Handle(
		router, http.MethodGet, "/records/{id}/visits", "list-visits",
		"List a record's visits with times, parts and signatures. To add one, create a record of the kind visit with the record in visit_for",
		web.OfRecord(s, site.AnyKind, listVisits),
	)
}
