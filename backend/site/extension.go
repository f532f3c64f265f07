package site

import (
	"context"
	"maps"
	"time"

	"holdfast/backend/core/feature"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/desk/doublework"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/finishing"
	"holdfast/backend/engine/record"
	"holdfast/backend/format/pdf"
)

// Extension is what an ITSM area tells the generic views and operations about its records. Every part is optional.
type Extension struct {
	// Kinds holds a presenter for each of the area's kinds that needs one.
	Kinds map[string]Presenter

	// Fields sets options for the fields with these names, in every kind that has them.
	Fields map[string]FieldOptions

	// DescribeEntry returns the display text of a structured value. It returns false for a value that the area does not know.
	DescribeEntry func(v *Services, field string, value record.Value) (i18n.Text, bool)

	// IsMentionAnswered reports whether a person's mention on a record counts as read although they have not opened the record.
	IsMentionAnswered func(state *record.State, person record.ID) bool

	// Importable reports whether the module can import a table as records of a kind.
	Importable func(kind *record.Kind) bool

	// Delays lists the area's work that waits for a leader, with counts where this device can know them. since is the start of the
	// outage, or the current time if there is none.
	Delays func(ctx context.Context, r *ReadContext, since time.Time) ([]Delay, error)

	// Capabilities says what the area can and cannot do on this device without a leader, where that depends on how it is set up.
	Capabilities func(r *ReadContext) []Capability

	// Checks returns a failed health check for each part of the area's work that needs somebody's attention.
	Checks func(r *ReadContext) []Check

	// IssuedCredentials returns what would be revoked together with a device if it were lost.
	IssuedCredentials func(r *ReadContext, device record.DeviceID) []IssuedCredential

	// DoubleWork returns the rules that find work which people did twice while apart. v is not filtered for a reader.
	DoubleWork func(v *Services) []doublework.Rule

	// CurrencyWorth returns today's value of one unit of each stored currency in the base currency, without those that have no rate.
	CurrencyWorth func(v *Services, stored []string) map[string]float64

	// Brand adds the organisation's logo and colour to a letterhead, and its name if the letterhead has none.
	Brand func(v *Services, letterhead *pdf.Options)
}

// FieldOptions is a set of flags that change how the generic routes treat a field.
type FieldOptions uint8

const (
	// Computed marks a field that the program maintains. It is shown as read-only.
	Computed FieldOptions = 1 << iota
	// Internal marks a field that only agents need. It is left out of a record's PDF.
	Internal
	// Itemised marks a list whose entries are shown part by part when an edit is reviewed, instead of by their text.
	Itemised
)

// Presenter adapts the generic routes to one kind of record. The zero value suits most kinds.
type Presenter struct {
	// ComputedFields names the fields that the program maintains in this kind only.
	ComputedFields []string
	// MachineWritten says that a tool writes the records, so that people can edit only their status and end.
	MachineWritten bool
	// CreatedByArea says that only the area's own routes create the records, so that no form or import is offered.
	CreatedByArea bool
	// IconField names the choice field whose value gives a record its icon.
	IconField string
	// UserField names the reference field for the person to whom the record is checked out. Lists show them as its user.
	UserField string
	// TemplateField names the field in which a new record may name the template that fills its other fields.
	TemplateField string
	// ChoiceKinds maps a choice field to the kind whose record titles are offered after the configured choices.
	ChoiceKinds map[string]string
	// DisplayAs maps a text field that stores the keys or ids of another field of the kind to that field, and is displayed like it.
	DisplayAs map[string]string
	// RelatedColumns maps a text field of another record to the reference that leads to it. Lists and exports give it on request.
	RelatedColumns map[string]string
	// WhenRetired says, by reference field, what the area does to open records when the record that they refer to is retired.
	WhenRetired map[string]i18n.Text

	// PhoneFields names the fields that the phone app's action "set" may edit. Naming the status field allows the action "transition".
	PhoneFields []string

	// ExportedByTitle says that exports refer to the records by title although they have numbers.
	ExportedByTitle bool
	// HiddenFromActivity leaves the records out of the history of recent edits.
	HiddenFromActivity bool
	// HiddenFromSearch leaves the records out of a search that does not ask for their kind.
	HiddenFromSearch bool
	// Listed returns the records that lists show, for a kind in which several records can stand for one thing.
	Listed func(v *Services) ([]record.ID, error)
	// PreferredByNumber ranks the records before equally good hits when somebody searches for a bare number.
	PreferredByNumber bool
	// SearchStatus returns the label that a search hit shows as its status, for a kind without a workflow.
	SearchStatus func(v *Services, state *record.State) string

	// Needs refuses saving while a node does not know the kind. As the leader, it would hold back all later edits of this device too.
	Needs feature.Feature
	// Validate refuses entered values that only lists or reports can check, such as a query. Unlike a desk guard, it runs only on the
	// device on which a person saves them or imports them from a table, and never on the leader.
	Validate func(ctx context.Context, r *ReadContext, edit EnteredValues) error

	// Result lists the records that a record of a finishable kind shows now, if they are not simply its references. They are stored when
	// it is finished; see ReadContext.FinalResult.
	Result func(ctx context.Context, r *ReadContext, state *record.State) ([]finishing.Line, error)
	// DescribeTransition adds the consequences of a workflow transition to its view.
	DescribeTransition func(v *Services, step *desk.OfferedTransition, view *Transition)

	// ApprovalSummary summarises a record in the list of pending approvals.
	ApprovalSummary func(r *ReadContext, state *record.State) *ChangeSummary
	// HostsVotes says that the records are meetings in which votes can be cast.
	HostsVotes bool

	// PDF replaces the generic PDF of the record with the given id. name is the file name without ".pdf".
	PDF func(ctx context.Context, r *ReadContext, id string, localizer Localizer) (name string, p *pdf.Document, err error)
	// PDFFiles returns the attachments that the generic PDF may show or name, if those are not all.
	PDFFiles func(state *record.State) []attachment.File
	// PDFForOutsiders returns a record, followed by those merged into it, with only what a PDF without internal notes may show.
	PDFForOutsiders func(records *desk.RecordCache, state *record.State, merged []*record.State) []*record.State
	// PublishedFiles returns the attachments that readers get, for a kind that is published. The list of attachments marks the others.
	PublishedFiles func(d *desk.Desk, state *record.State) []attachment.File
	// PDFSection adds to the generic PDF of a record, after its fields and texts.
	PDFSection func(ctx context.Context, r *ReadContext, d Document, state *record.State, localizer Localizer) error
}

// Extensions is what all modules add to the generic routes, indexed for look-up. The zero value adds nothing.
type Extensions struct {
	All    []Extension
	kinds  map[string]Presenter
	fields map[string]FieldOptions
}

// NewExtensions indexes modules. A kind belongs to one module; the options of a field are combined.
func NewExtensions(modules []Extension) Extensions {
	e := Extensions{All: modules, kinds: map[string]Presenter{}, fields: map[string]FieldOptions{}}
	for _, module := range modules {
		maps.Copy(e.kinds, module.Kinds)
		for name, options := range module.Fields {
			e.fields[name] |= options
		}
	}
	return e
}

// FieldHas reports whether any module has set an option, such as Computed, for the field with that name.
func (se *Services) FieldHas(name string, option FieldOptions) bool {
	return se.Extensions.fields[name]&option != 0
}

// IsMentionAnswered reports whether any module counts a person's mention on a record as read.
func (e *Extensions) IsMentionAnswered(state *record.State, person record.ID) bool {
	for i := range e.All {
		if isAnswered := e.All[i].IsMentionAnswered; isAnswered != nil && isAnswered(state, person) {
			return true
		}
	}
	return false
}

// describeEntry returns the display text of a structured value from the first module that recognises it, and whether any did.
func (e *Extensions) describeEntry(v *Services, field string, value record.Value) (i18n.Text, bool) {
	for i := range e.All {
		if describe := e.All[i].DescribeEntry; describe != nil {
			if text, known := describe(v, field, value); known {
				return text, true
			}
		}
	}
	return i18n.Text{}, false
}

// IsImportable reports whether any module can import a table as records of a kind.
func (e *Extensions) IsImportable(kind *record.Kind) bool {
	for i := range e.All {
		if importable := e.All[i].Importable; importable != nil && importable(kind) {
			return true
		}
	}
	return false
}

// Presenter returns the presenter of a kind, or the zero value if it has none.
func (se *Services) Presenter(kind string) Presenter { return se.Extensions.kinds[kind] }

// BoardColumn holds the records that have one value.
type BoardColumn struct {
	FacetCount
	Phase   string `json:"phase,omitempty" doc:"for a state: open, paused, resolved or closed"`
	Records []Row  `json:"records" doc:"the first records; filter the list to get the rest"`

	Statuses []KindStatus `json:"statuses,omitempty" doc:"for a shared column: the status that it stands for in each kind"`
	Keys     []string     `json:"keys,omitempty" doc:"for a shared column: the statuses of its records, for filtering the list"`
}

// Brand gives a letterhead the configured name and address, and what the areas add to it.
func (se *Services) Brand(letterhead *pdf.Options) {
	letterhead.Organisation, letterhead.Address = se.Config.Published().Letterhead()
	for i := range se.Extensions.All {
		if brand := se.Extensions.All[i].Brand; brand != nil {
			brand(se, letterhead)
		}
	}
}
