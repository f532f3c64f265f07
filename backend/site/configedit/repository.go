package site

import (
	"strings"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/format/markdown"
)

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

// ConfigFile is one file with its text.
type ConfigFile struct {
	Path   string    `json:"path"`
	Text   string    `json:"text"`
	Commit string    `json:"commit"`
	Schema i18n.Text `json:"schema,omitzero" doc:"a description of what the file may contain"`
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

// ConfigDiffLine is one line of a diff.
type ConfigDiffLine struct {
	Op   string `json:"op" enum:" ,+,-"`
	Old  int    `json:"old,omitempty"`
	New  int    `json:"new,omitempty"`
	Text string `json:"text"`
}

// ConfigFileDiff is the diff of one file.
type ConfigFileDiff struct {
	Path   string           `json:"path"`
	Status string           `json:"status" enum:"added,removed,changed"`
	Lines  []ConfigDiffLine `json:"lines"`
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

// Runbook is a published runbook, rendered.
type Runbook struct {
	Path  string `json:"path"`
	Title string `json:"title"`
	HTML  string `json:"html"`
	Text  string `json:"-"` // Markdown without the front matter
}

// TextBelowTitle returns the text without a first heading that repeats the title, for documents that print the title themselves.
// Only the end of the title has to match, because those of built-in runbooks have a prefix.
func (r Runbook) TextBelowTitle() string {
	first, rest, _ := strings.Cut(strings.TrimLeft(r.Text, "\n"), "\n")
	if strings.HasPrefix(first, "# ") && strings.HasSuffix(r.Title, strings.TrimSpace(markdown.PlainText(first))) {
		return rest
	}
	return r.Text
}

// Runbooks lists all published runbooks.
type Runbooks struct {
	Runbooks []Runbook `json:"runbooks"`
}
