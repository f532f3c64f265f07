package service

import (
	"context"
	"reflect"
	"slices"

	"holdfast/backend/engine/query"
	"holdfast/backend/itsm/ticket"
	"holdfast/backend/site"
	"holdfast/backend/site/phone"
)

// phoneQueueMax limits the tickets of one site on a phone.
const phoneQueueMax = 2000

// PhoneQueue holds a site's open tickets, whoever they are assigned to.
type PhoneQueue struct {
	Tickets    []PhoneQueuedTicket                  `json:"tickets" doc:"earliest due time first"`
	Omitted    int                                  `json:"omitted" doc:"the number of tickets beyond the limit"`
	Workflows  [][]PhoneJobStatus                   `json:"workflows" doc:"the statuses of the tickets, each list once"`
	FormFields map[string]map[string]PhoneFormField `json:"formFields" doc:"by kind and name, the fields that the tickets ask for"`
}

// PhoneQueuedTicket is a ticket whose statuses are left empty, because they are most of its size and the same for many.
type PhoneQueuedTicket struct {
	Job      PhoneJob `json:"job"`
	Workflow int      `json:"workflow" doc:"the position of its statuses in workflows"`
}

// EmptyPhoneQueue returns a queue without tickets.
func EmptyPhoneQueue() PhoneQueue {
	return PhoneQueue{Tickets: []PhoneQueuedTicket{}, Workflows: [][]PhoneJobStatus{}, FormFields: PhoneForms{}}
}

// BuildPhoneQueue returns the open tickets of the site with a code.
func BuildPhoneQueue(r *site.ReadContext, code string, replyTo ReplyAddresser) (PhoneQueue, error) {
	queue := EmptyPhoneQueue()
	listed := unfinishedJobs(r.Tables.For(ticket.Incident), map[string][]string{query.FacetSite: {code}})
	queue.Omitted = max(0, len(listed)-phoneQueueMax)
	for _, row := range listed[:len(listed)-queue.Omitted] {
		state := r.Cache.Get(row.ID)
		if state == nil || state.Archived || state.IsPlaceholder() {
			continue
		}
		job, err := buildPhoneJob(r.Services, state, queue.FormFields, replyTo)
		if err != nil {
			return queue, err
		}
		at := slices.IndexFunc(queue.Workflows, func(known []PhoneJobStatus) bool { return reflect.DeepEqual(known, job.Statuses) })
		if at < 0 {
			at, queue.Workflows = len(queue.Workflows), append(queue.Workflows, job.Statuses)
		}
		job.Statuses = []PhoneJobStatus{}
		queue.Tickets = append(queue.Tickets, PhoneQueuedTicket{job, at})
	}
	return queue, r.Cache.Err()
}

// PhoneTakeInput is the input of the action "take".
type PhoneTakeInput struct {
	From string `json:"from,omitempty" doc:"the assignee that the phone showed"`
}

// TakeFromPhone assigns a job to the person. If a colleague has taken it meanwhile, the leader parks the claim.
func TakeFromPhone(ctx context.Context, v *site.Services, action phone.Action, in *PhoneTakeInput) error {
	expected, err := site.ParseOptionalID(in.From)
	if err != nil {
		return err
	}
	job, err := LoadJob(ctx, v, action.Record.String())
	if err == nil {
		_, err = v.Desk.Claim(ctx, v.Actor, job.ID, expected)
	}
	return err
}
