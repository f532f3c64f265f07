package site

import (
	"time"

	"holdfast/backend/core/i18n"
)

// Ref names a record with what a person needs to recognise it.
type Ref struct {
	ID          string `json:"id"`
	Title       string `json:"title"`
	Number      string `json:"number,omitempty"`
	Kind        string `json:"kind"`
	Placeholder bool   `json:"placeholder,omitempty" doc:"the record is restricted, and the reader may know only its kind and number"`
}

// ConcurrentValue is one of several values that were written to a field concurrently.
type ConcurrentValue struct {
	Edit    string    `json:"edit"`
	Value   any       `json:"value" fieldValue:"true"`
	Display string    `json:"display"`
	By      *Ref      `json:"by"`
	At      time.Time `json:"at"`
	Device  string    `json:"device"`
	Base    *string   `json:"base,omitempty" doc:"for a text: the version that its author started from; absent if it is no longer retained"`

	FromPhone bool   `json:"fromPhone,omitempty" doc:"it was entered on a phone, and device is the node that received it"`
	Currency  string `json:"currency,omitempty" doc:"of an amount"`
}

// FieldView is one field of a record, prepared for display.
type FieldView struct {
	Name      string            `json:"name"`
	Label     string            `json:"label"`
	Type      string            `json:"type" enum:"text,markdown,choice,ref,instant,integer,flag,money,entry,link"`
	Rule      string            `json:"rule" enum:"register,text,set,list,counter,state,number,unique"`
	Value     any               `json:"value" fieldValue:"true"`
	Display   string            `json:"display,omitempty"`
	Seen      []string          `json:"seen" doc:"send it back with an edit to say which values its author saw"`
	Pending   bool              `json:"pending"`
	ReadOnly  bool              `json:"readOnly,omitempty"`
	Names     *Ref              `json:"names,omitempty" doc:"for a text: the only record with this title"`
	Day       bool              `json:"day,omitempty" doc:"for an instant: it is a date without a time, the same in every zone"`
	By        *Ref              `json:"by,omitempty"`
	At        *time.Time        `json:"at,omitempty"`
	Conflicts []ConcurrentValue `json:"conflicts"`

	Currency string `json:"currency,omitempty" doc:"for an amount, which is in hundredths: its currency"`
}

// RecordView is a record's committed state with its tentative edits applied.
type RecordView struct {
	ID           string      `json:"id"`
	Kind         string      `json:"kind"`
	Space        string      `json:"space"`
	Site         string      `json:"site"`
	Number       *string     `json:"number"`
	Provisional  string      `json:"provisional"`
	Title        string      `json:"title"`
	Archived     bool        `json:"archived"`
	Pending      int         `json:"pending" doc:"the number of tentative edits to this record"`
	CreatedAt    time.Time   `json:"createdAt"`
	CreatedBy    *Ref        `json:"createdBy"`
	ChangedAt    time.Time   `json:"changedAt"`
	Fields       []FieldView `json:"fields"`
	DuplicateOf  []Ref       `json:"duplicateOf"`
	Sight        string      `json:"sight,omitempty" doc:"a token for the values that a decision on this record depends on; send it back with the transition"`
	Newer        bool        `json:"newer,omitempty" doc:"it has data that only a newer Holdfast can show; that data is kept and synced unchanged"`
	RestrictedTo *Ref        `json:"restrictedTo,omitempty" doc:"the team whose members alone can read the record"`
	Placeholder  bool        `json:"placeholder,omitempty" doc:"the record is restricted, and the reader may know only its kind and number"`

	SharedComputer bool `json:"sharedComputer,omitempty" doc:"for a placeholder: all users of this desktop must be in the team"`

	Incomplete []string `json:"incomplete,omitempty" doc:"the required fields that are empty, and the fields whose choice no longer exists"`

	Finished *FinishedView `json:"finished,omitempty" doc:"present while it is read-only because it is finished"`

	Impossible []i18n.Text `json:"impossible,omitempty" doc:"why stored values cannot be true"`

	OpenQuestions []string `json:"openQuestions,omitempty" doc:"the questions that lack a valid answer since the form changed"`

	RemovedFields []FieldView `json:"removedFields,omitempty" doc:"the values of custom fields that the configuration no longer has"`
}

// HistoryEntry is one row of a record's history.
type HistoryEntry struct {
	Edit        string    `json:"edit"`
	Commit      *string   `json:"commit"`
	At          time.Time `json:"at"`
	By          *Ref      `json:"by"`
	Device      NamedID   `json:"device"`
	Action      string    `json:"action"`
	Field       string    `json:"field,omitempty"`
	Label       string    `json:"label,omitempty"`
	Type        string    `json:"type,omitempty" doc:"the type of the field"`
	From        any       `json:"from"`
	To          any       `json:"to"`
	FromDisplay i18n.Text `json:"fromDisplay,omitzero"`
	ToDisplay   i18n.Text `json:"toDisplay,omitzero"`
	Day         bool      `json:"day,omitempty" doc:"the values are dates without a time"`
	Result      *string   `json:"result" enum:"applied,merged,conflict,parked,poison"`
	// Joined is set only on the row that creates a record.
	Joined *JoinedDevice `json:"joined,omitempty" doc:"the device that the edit enrolled"`
}

// JoinedDevice names a device that has joined, and its person.
type JoinedDevice struct {
	Device string `json:"device"`
	Person *Ref   `json:"person,omitempty" doc:"absent if the device belongs to nobody"`
}

// NamedID is an id with its name.
type NamedID struct {
	ID   string `json:"id"`
	Name string `json:"name"`
}

// Choice is one option of a choice field.
type Choice struct {
	Key   string `json:"key"`
	Label string `json:"label"`
	Hint  string `json:"hint,omitempty"`
	Icon  string `json:"icon,omitempty" doc:"the name of its icon, such as laptop"`
	Phase string `json:"phase,omitempty" enum:"open,paused,resolved,closed"`
}

// FacetCount is the number of rows with a facet value.
type FacetCount struct {
	Key   string `json:"key"`
	Label string `json:"label"`
	Count int    `json:"count"`
}

// Row is one record in a list. Its kind determines which fields are set.
type Row struct {
	ID            string     `json:"id"`
	Kind          string     `json:"kind"`
	Number        *string    `json:"number"`
	Provisional   string     `json:"provisional"`
	Title         string     `json:"title"`
	Site          string     `json:"site"`
	Status        string     `json:"status,omitempty"`
	StatusLabel   string     `json:"statusLabel,omitempty"`
	StatusPhase   string     `json:"statusPhase,omitempty"`
	Priority      *string    `json:"priority"`
	PriorityLabel string     `json:"priorityLabel,omitempty"`
	Assignee      *Ref       `json:"assignee"`
	Team          *Ref       `json:"team"`
	Service       *Ref       `json:"service"`
	Owner         *Ref       `json:"owner"`
	User          *Ref       `json:"user,omitempty" doc:"the person who uses the asset"`
	Category      string     `json:"category,omitempty"`
	CategoryLabel string     `json:"categoryLabel,omitempty" doc:"set if the category is a choice, and not free text"`
	Tags          []string   `json:"tags"`
	Roles         []string   `json:"roles,omitempty" doc:"the labels of a person's roles"`
	Email         string     `json:"email,omitempty" doc:"in the list of people: the person's email address"`
	AbsentUntil   string     `json:"absentUntil,omitempty" doc:"in the list of people: the last day of the person's current absence, as 2027-07-16"`
	Inactive      bool       `json:"inactive,omitempty" doc:"the person is inactive"`
	CreatedAt     time.Time  `json:"createdAt"`
	ChangedAt     time.Time  `json:"changedAt"`
	Due           *time.Time `json:"due"`
	Pending       bool       `json:"pending"`
	Conflicts     int        `json:"conflicts"`
	Parked        int        `json:"parked"`
	RestrictedTo  *Ref       `json:"restrictedTo,omitempty" doc:"the team whose members alone can read the record"`
}

// Page is one page of a list.
type Page struct {
	Rows     []Row                   `json:"rows"`
	Total    int                     `json:"total"`
	Offset   int                     `json:"offset" doc:"the number of rows before this page"`
	Next     *string                 `json:"next" doc:"the cursor of the next page, or null"`
	Facets   map[string][]FacetCount `json:"facets"`
	Revision string                  `json:"revision"`

	MissingSites MissingSites `json:"missingSites,omitempty" doc:"the sites whose records are not included"`
}

// DifferenceView is a field that changed after a decision, with display values.
type DifferenceView struct {
	Field string `json:"field"`
	Label string `json:"label"`
	Then  string `json:"then" doc:"the value at the time of the decision; empty for an entry added later"`
	Now   string `json:"now"`
	Day   bool   `json:"day,omitempty" doc:"the values are dates without a time"`
}
