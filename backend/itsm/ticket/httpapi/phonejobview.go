package httpapi

import (
	"cmp"
	"slices"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/ticket"
	ticketservice "holdfast/backend/itsm/ticket/service"
	"holdfast/backend/itsm/ticket/visit"
	"holdfast/backend/service/task"
	"holdfast/backend/site"
)

// phoneJob builds a job's view, and adds the fields that its transitions ask for to forms.
func phoneJob(
	v *site.Services, state *record.State, forms ticketservice.PhoneForms, replyTo ReplyAddresser,
) (ticketservice.PhoneJob, error) {
	visits, err := ticketservice.BuildJobVisits(v, state)
	if err != nil {
		return ticketservice.PhoneJob{}, err
	}
	records := v.Desk.Records()
	job := ticketservice.PhoneJob{
		JobView: visits.Job, Assigned: state.Ref(trait.FieldAssignee) == v.Actor.Person, RestrictedTo: v.Ref(state.RestrictedTo()),
		Description: v.RenderMarkdown(state.Text(trait.FieldDescription)), Devices: []ticketservice.PhoneJobAsset{},
		HoldReason: state.Text(trait.FieldHoldReason), OpenQuestions: v.Desk.Approvals().OpenQuestions(state),
		Entries: slices.DeleteFunc(visits.Entries, func(entry ticketservice.TimeEntry) bool { return !entry.Mine }),
	}
	if start, end := ticket.SlotFields(state.Kind); job.Start != nil {
		slot := visit.NewSlot(state.Time(start), state.Time(end))
		job.End = &slot.End
	}
	if key := state.Text(trait.FieldPriority); key != "" {
		job.Priority = &site.Choice{Key: key, Label: v.Label(state.Kind, trait.FieldPriority, key)}
	}
	if parent := records.Get(state.Ref(task.FieldFor)); parent != nil {
		job.AboutDescription = v.RenderMarkdown(parent.Text(trait.FieldDescription))
	}
	for _, device := range visits.Devices {
		job.Devices = append(
			job.Devices, ticketservice.PhoneJobAsset{DeviceAtJob: device, ResolutionHTML: v.RenderMarkdown(device.Resolution)},
		)
	}
	withMerged := []*record.State{state}
	if ticket.IsTicket(state.Kind) {
		withMerged = ticketservice.WithMerged(records, state)
		header := replyTo(records, state)
		for _, recipient := range header.Recipients() {
			job.ReplyTo = append(job.ReplyTo, cmp.Or(recipient.Name, recipient.Email))
		}
	}
	job.AddConversation(v, withMerged)
	job.AddFiles(state, withMerged)
	err = cmp.Or(job.AddVisits(v, visits.Visits), job.AddWorkflow(v, state, forms), records.Err())
	return job, err
}
