package httpapi

import (
	"slices"

	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/ticket/correspondence"
	ticketservice "holdfast/backend/itsm/ticket/service"
	"holdfast/backend/site"
)

// PhoneJobs holds a person's tickets and tasks for their phone, which decides by itself which of them are today's.
type PhoneJobs struct {
	Jobs       []ticketservice.PhoneJob                           `json:"jobs" doc:"sorted by time and location"`
	Omitted    int                                                `json:"omitted" doc:"the number of unfinished jobs beyond the limit"`
	FormFields map[string]map[string]ticketservice.PhoneFormField `json:"formFields" doc:"by kind and name, the fields that the jobs ask for"`

	DoubleWork []site.DoubleWork `json:"doubleWork,omitempty" doc:"what the person did twice with somebody, or what concerns these jobs"`
}

// ReplyAddresser returns whom a reply to all is mailed to. The integration area knows that, and depends on this package.
type ReplyAddresser func(*desk.RecordCache, *record.State) correspondence.Header

// buildPhoneJobs builds the dataset "jobs".
func buildPhoneJobs(v *site.Services, replyTo ReplyAddresser) (PhoneJobs, error) {
	ids, omitted := ticketservice.SelectPhoneJobs(v)
	data := PhoneJobs{Jobs: []ticketservice.PhoneJob{}, Omitted: omitted, FormFields: ticketservice.PhoneForms{}}
	var route []ticketservice.JobView
	byID := map[string]ticketservice.PhoneJob{}
	for _, id := range ids {
		state, err := v.Store.View(id)
		if err != nil {
			return data, err
		}
		if state == nil || state.Archived {
			continue
		}
		job, err := phoneJob(v, state, data.FormFields, replyTo)
		if err != nil {
			return data, err
		}
		route, byID[job.ID] = append(route, job.JobView), job
	}
	for _, stop := range ticketservice.InRouteOrder(route) {
		data.Jobs = append(data.Jobs, byID[stop.ID])
	}
	found, err := site.FindDoubleWork(v)
	data.DoubleWork = slices.DeleteFunc(found, func(work site.DoubleWork) bool {
		return !work.Mine && !slices.ContainsFunc(work.Records, func(r site.RecordSummary) bool { return byID[r.ID].Assigned })
	})
	for i := range data.DoubleWork {
		ticketservice.AddJobsThatUsedStock(v, &data.DoubleWork[i], data.Jobs)
	}
	return data, err
}
