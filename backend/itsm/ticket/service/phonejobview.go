package service

import (
	"cmp"
	"slices"
	"time"

	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/entryfile"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/ticket"
	"holdfast/backend/itsm/ticket/visit"
	"holdfast/backend/service/task"
	"holdfast/backend/site"
)

// A phone gets the newest of a job's comments and pictures.
const (
	phoneCommentsMax = 30
	phonePicturesMax = 12
)

// PhoneJob is a ticket or task with everything that a phone needs to work on it offline.
type PhoneJob struct {
	JobView
	End              *time.Time       `json:"end" doc:"the planned end of the visit"`
	Assigned         bool             `json:"assigned" doc:"the user is its assignee"`
	Assignee         *site.Ref        `json:"assignee,omitempty"`
	Site             string           `json:"site,omitempty" doc:"its code"`
	RestrictedTo     *site.Ref        `json:"restrictedTo,omitempty"`
	Priority         *site.Choice     `json:"priority,omitempty"`
	HoldReason       string           `json:"holdReason,omitempty"`
	Description      string           `json:"descriptionHtml"`
	AboutDescription string           `json:"aboutHtml,omitempty" doc:"the description of the record that a task belongs to"`
	Fields           []site.FieldView `json:"fields" doc:"the fields that the phone can edit, and those with a sync conflict"`
	Statuses         []PhoneJobStatus `json:"statuses"`
	StatusAfterReply string           `json:"statusAfterReply,omitempty" doc:"set if a reply or a visit starts work"`
	Devices          []PhoneJobAsset  `json:"devices"`
	Visits           []PhoneVisit     `json:"visits"`
	Entries          []TimeEntry      `json:"entries" doc:"the user's own time entries"`
	Files            []PhoneJobFile   `json:"files"`
	Signatures       []PhoneSignature `json:"signatures"`
	Conversation     []PhoneComment   `json:"conversation" doc:"oldest first"`
	OlderEntries     int              `json:"olderEntries" doc:"the number of replies and notes that are left out"`
	ReplyTo          []string         `json:"replyTo,omitempty" doc:"the names of those to whom a reply is mailed"`

	Incomplete    []PhoneMissingField `json:"incomplete,omitempty"`
	OpenQuestions []string            `json:"openQuestions,omitempty" doc:"the questions that lack a valid answer since the form changed"`
	Currency      string              `json:"currency,omitempty" doc:"of its amounts, if its kind has any"`
}

// PhoneMissingField is a required field that is empty, or a field whose choice no longer exists.
type PhoneMissingField struct {
	Name     string `json:"name" doc:"its key in formFields"`
	Editable bool   `json:"editable" doc:"the action set accepts it"`
}

// PhoneJobAsset is an asset that a job concerns.
type PhoneJobAsset struct {
	DeviceAtJob
	ResolutionHTML string `json:"resolutionHtml"`
}

// PhoneVisit is a visit with what a phone needs to edit it.
type PhoneVisit struct {
	VisitView
	Fields    []site.FieldView `json:"fields"`
	FromStock []string         `json:"fromStock" doc:"the consumables from which parts were booked"`
}

// PhoneJobFile is an attachment other than a signature.
type PhoneJobFile struct {
	Item    string `json:"item"`
	Name    string `json:"name"`
	Picture string `json:"picture,omitempty" doc:"its path, if the phone should store it"`
}

// PhoneSignature is a customer's signature. The phone compares what was signed with the visits, including its unsent edits.
type PhoneSignature struct {
	Signer  string                `json:"signer"`
	At      time.Time             `json:"at"`
	Picture string                `json:"picture"`
	Visits  []visit.StatementLine `json:"visits"`
}

// PhoneComment is a reply or an internal note.
type PhoneComment struct {
	Item string    `json:"item"`
	Kind string    `json:"kind" enum:"reply,note"`
	HTML string    `json:"html"`
	By   *site.Ref `json:"by"`
	At   time.Time `json:"at"`
}

// editableFields returns those of the named fields that have ever had a value, and all fields with a sync conflict.
func editableFields(v *site.Services, state *record.State, names []string) []site.FieldView {
	return slices.DeleteFunc(v.RecordView(state).Fields, func(field site.FieldView) bool {
		return field.ReadOnly || len(field.Conflicts) == 0 && (len(field.Seen) == 0 || !slices.Contains(names, field.Name))
	})
}

func (job *PhoneJob) AddVisits(v *site.Services, views []VisitView) error {
	job.Visits = []PhoneVisit{}
	for _, view := range views {
		id, err := site.ParseID(view.ID)
		if err != nil {
			return err
		}
		state, err := v.Desk.Find(OpPhoneJob, id)
		if err != nil {
			return err
		}
		one := PhoneVisit{VisitView: view, Fields: editableFields(v, state, phoneVisitFields), FromStock: []string{}}
		for _, supply := range state.Refs(visit.FieldFromStock) {
			one.FromStock = append(one.FromStock, supply.String())
		}
		job.Visits = append(job.Visits, one)
	}
	return nil
}

// AddConversation adds the newest replies and notes, without those that were retracted.
func (job *PhoneJob) AddConversation(v *site.Services, withMerged []*record.State) {
	entries := slices.DeleteFunc(v.MergedConversation(withMerged), func(entry site.ConversationEntry) bool { return entry.TakenBack })
	slices.SortStableFunc(entries, site.CompareEntryTimes)
	job.Conversation, job.OlderEntries = []PhoneComment{}, max(0, len(entries)-phoneCommentsMax)
	for _, entry := range entries[job.OlderEntries:] {
		job.Conversation = append(job.Conversation, PhoneComment{
			Item: entry.Item, Kind: entry.Kind, HTML: v.RenderMarkdown(entry.Text), By: entry.By, At: entry.At,
		})
	}
}

// AddFiles adds the job's signatures, and the other files of the job and of the tickets merged into it.
func (job *PhoneJob) AddFiles(state *record.State, withMerged []*record.State) {
	job.Files, job.Signatures = []PhoneJobFile{}, []PhoneSignature{}
	pictures := 0
	for _, owner := range withMerged {
		for _, f := range slices.Backward(entryfile.Of(owner).Current()) {
			path := attachment.Path(owner.ID, f.ID)
			if f.Signer != "" && owner.ID == state.ID && !isSignedAtFormerSite(state, f.Origin) {
				signed := append([]visit.StatementLine{}, visit.ParseStatement(f.Signed)...)
				job.Signatures = append(job.Signatures, PhoneSignature{f.Signer, f.Origin.When().Time(), path, signed})
				continue
			}
			file := PhoneJobFile{Item: f.ID.String(), Name: f.Name}
			if attachment.IsSafeImage(f.Media) && pictures < phonePicturesMax {
				file.Picture = path
				pictures++
			}
			job.Files = append(job.Files, file)
		}
	}
	slices.Reverse(job.Files)
	slices.Reverse(job.Signatures)
}

// buildPhoneJob builds a job's view, and adds the fields that its transitions ask for to forms.
func buildPhoneJob(
	v *site.Services, state *record.State, forms PhoneForms, replyTo ReplyAddresser,
) (PhoneJob, error) {
	visits, err := BuildJobVisits(v, state)
	if err != nil {
		return PhoneJob{}, err
	}
	records := v.Desk.Records()
	job := PhoneJob{
		JobView: visits.Job, Assigned: state.Ref(trait.FieldAssignee) == v.Actor.Person, RestrictedTo: v.Ref(state.RestrictedTo()),
		Description: v.RenderMarkdown(state.Text(trait.FieldDescription)), Devices: []PhoneJobAsset{},
		Assignee: v.Ref(state.Ref(trait.FieldAssignee)), Site: state.Space.Site(),
		HoldReason: state.Text(trait.FieldHoldReason), OpenQuestions: v.Desk.OpenQuestions(state),
		Entries: slices.DeleteFunc(visits.Entries, func(entry TimeEntry) bool { return !entry.Mine }),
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
			job.Devices, PhoneJobAsset{DeviceAtJob: device, ResolutionHTML: v.RenderMarkdown(device.Resolution)},
		)
	}
	withMerged := []*record.State{state}
	if ticket.IsTicket(state.Kind) {
		withMerged = WithMerged(records, state)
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
