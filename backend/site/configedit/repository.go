package configedit

import (
	"context"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/config"
	"holdfast/backend/site"
)

// Repository is the versioned repository of configuration files and runbooks, with this device's draft.
type Repository interface {
	site.Configuration
	Status(ctx context.Context) (ConfigStatus, error)
	// FileSchema describes what a file may contain, whether or not it exists.
	FileSchema(path string) ConfigFileSchema
	Edit(ctx context.Context, path, text, base string) (ConfigEditResult, error)
	// StarterUpdates lists the starter pack's files that the draft lacks, and ApplyStarterUpdates adds the chosen ones, or all.
	StarterUpdates(ctx context.Context) (StarterUpdates, error)
	ApplyStarterUpdates(ctx context.Context, chosen []string) (ConfigEditResult, error)
	// Access returns the draft's roles and separation of duties, or the problems of their files. EditAccess changes them in the draft.
	Access(ctx context.Context) (config.Access, []ConfigProblem, error)
	EditAccess(ctx context.Context, edit func(config.Access) (config.Access, error)) error
	// Form parses a file for a form, or writes a form's value into its text.
	Form(ctx context.Context, path, text string, value map[string]any) (ConfigForm, error)
	// DraftDesks returns read-only desks that work by the draft, with the file at path replaced by text. draft applies it from now on.
	// retroactive applies it to the past too, and is nil if the draft changes no workflow or SLA. Neither is filtered for a reader.
	DraftDesks(ctx context.Context, path, text string) (draft, retroactive *desk.Desk, err error)
	// CompareDraft sets the draft against the published versions. ReplaceInDraft puts another name wherever its files name an item.
	CompareDraft(ctx context.Context) (*config.Comparison, error)
	ReplaceInDraft(ctx context.Context, item config.Item, name string) error
	// DryRunRule reports what a rule would have done, based on the histories of the records on this device.
	DryRunRule(ctx context.Context, path, text string, all bool) (RuleDryRun, error)
	// Holidays reads the days of an iCalendar file.
	Holidays(text string) (Holidays, error)
	Log(ctx context.Context, limit int) ([]ConfigCommit, error)
	Publish(ctx context.Context, message string) (Publication, error)
	// AcceptOthersEdits agrees to the other people's edits that a refused Publish has named.
	AcceptOthersEdits(ctx context.Context)
	// Merge merges a superseded version into the draft.
	Merge(ctx context.Context, commit string) (Publication, error)
	Revert(ctx context.Context, commit string) (ConfigEditResult, error)
	Discard(ctx context.Context) error
	// Verify reads the whole configuration repository, repairs any damage and returns the results.
	Verify(ctx context.Context) ([]site.Check, error)
}

// RuleDryRun reports what an automation rule would have done to the records on this device.
type RuleDryRun struct {
	Records  int               `json:"records" doc:"the number of records examined, newest first"`
	Since    time.Time         `json:"since" doc:"when the oldest of them was created"`
	Skipped  int               `json:"left" doc:"the number of records not examined; see the parameter all"`
	Matched  int               `json:"met" doc:"the number of records on which the rule would have fired"`
	Times    int               `json:"times" doc:"how often it would have fired in total"`
	Examples []RuleDryRunMatch `json:"examples" doc:"the newest matching records"`
}

// RuleDryRunMatch is a record on which the rule would have fired.
type RuleDryRunMatch struct {
	ID     string    `json:"id"`
	Kind   string    `json:"kind"`
	Number string    `json:"number"`
	Title  string    `json:"title"`
	At     time.Time `json:"at" doc:"when it would last have fired"`
	Times  int       `json:"times"`
}

// ConfigProblem is an error or a warning in a configuration file.
type ConfigProblem struct {
	File       string    `json:"file"`
	Line       int       `json:"line"`
	Column     int       `json:"column"`
	What       i18n.Text `json:"what"`
	Allowed    string    `json:"allowed,omitempty"`
	Suggestion string    `json:"meant,omitempty" doc:"the most similar valid value"`
}

// ConfigStatus is the published configuration and the draft on top of it.
type ConfigStatus struct {
	Branch       string           `json:"branch"`
	Commit       string           `json:"commit"`
	PublishedAt  *time.Time       `json:"publishedAt"`
	By           string           `json:"by,omitempty"`
	Draft        DraftStatus      `json:"draft"`
	Problems     []ConfigProblem  `json:"problems"`
	Notices      []ConfigProblem  `json:"notices" doc:"ignored content, such as keys of a newer version"`
	Files        []ConfigFileInfo `json:"files"`
	Unused       []ConfigLocation `json:"unused" doc:"supported files that the draft does not have"`
	Incomparable bool             `json:"incomparable,omitempty" doc:"its errors must be corrected before removals can be listed"`
}

// ConfigLocation is a file or folder that the configuration supports.
type ConfigLocation struct {
	Pattern string    `json:"pattern" doc:"the file's path, where * stands for a name of your choice"`
	Purpose i18n.Text `json:"means"`
}

// DraftStatus summarises the unpublished edits.
type DraftStatus struct {
	Changed int  `json:"changed"`
	Waiting bool `json:"waiting" doc:"a publication is not committed yet"`

	Overtaken bool `json:"overtaken,omitempty" doc:"another version was published first, so the draft must be published again"`
}

// ConfigFileInfo is one file in the list.
type ConfigFileInfo struct {
	Path    string `json:"path"`
	Size    int    `json:"size"`
	Kind    string `json:"kind"`
	Changed bool   `json:"changed"`
	Label   string `json:"label,omitempty" doc:"the file's top-level label, if it has one"`
}

// ConfigFileSchema describes what a configuration file may contain.
type ConfigFileSchema struct {
	Purpose  i18n.Text   `json:"means" doc:"the file's purpose; empty if the path is not supported"`
	Outline  string      `json:"outline" doc:"every key that it may contain, with its type"`
	Template string      `json:"begin" doc:"the initial text of a new file, such as a kind's built-in workflow; usually empty"`
	Keys     []ConfigKey `json:"keys,omitempty" doc:"the explanation of every key, in the order of the outline"`
}

// ConfigKey explains one key of a configuration file.
type ConfigKey struct {
	Path    string           `json:"path" doc:"the names of the enclosing keys and its own, joined by dots"`
	Meaning i18n.Text        `json:"meaning"`
	Values  []ConfigKeyValue `json:"values,omitempty" doc:"the allowed values, if they are a fixed set"`
}

// ConfigKeyValue explains one allowed value of a key.
type ConfigKeyValue struct {
	Name    string    `json:"name"`
	Meaning i18n.Text `json:"meaning"`
}

// ConfigEditResult is the result of editing the draft.
type ConfigEditResult struct {
	Commit   string          `json:"commit"`
	Problems []ConfigProblem `json:"problems"`
	Notices  []ConfigProblem `json:"notices" doc:"ignored content, such as keys of a newer version"`
}

// StarterUpdates lists the starter pack's files that the configuration does not have.
type StarterUpdates struct {
	Files []string `json:"files"`
}

// ConfigCommit is one version in the history.
type ConfigCommit struct {
	Hash      string    `json:"hash"`
	Author    string    `json:"author"`
	At        time.Time `json:"at"`
	Message   i18n.Text `json:"message"`
	Published bool      `json:"published"`
}

// Publication is the result of publishing the draft.
type Publication struct {
	State     string          `json:"state" enum:"published,waiting,merged,conflict,refused,nothing"`
	Commit    string          `json:"commit"`
	Problems  []ConfigProblem `json:"problems,omitempty"`
	Conflicts []string        `json:"conflicts,omitempty" doc:"files that two people changed in incompatible ways"`

	RemovedInDraft []string `json:"removedInDraft,omitempty" doc:"the conflicts that the draft removed and the other version changed"`
	RemovedInOther []string `json:"removedInOther,omitempty" doc:"the conflicts that the other version removed and the draft changed"`
}
