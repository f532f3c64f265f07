package imports

import "holdfast/backend/core/i18n"

// ImportAsDocuments is the format of Word, HTML and Markdown files, Confluence exports and ZIP files of them.
const ImportAsDocuments = "documents"

// ImportRunbook takes the place of a record kind when documents become runbooks.
const ImportRunbook = "runbook"

// ImportFile is one of several files in an upload.
type ImportFile struct {
	Path string `json:"path" doc:"relative to the chosen folder, with slashes"`
	Size int64  `json:"size" minimum:"0"`
}

// ImportDocuments is what an import of documents would do with each of them, or has done.
type ImportDocuments struct {
	Kind              string              `json:"kind" enum:"article,runbook"`
	ImportsRestricted bool                `json:"importsRestricted" doc:"the answer to restricted is import, and not skip"`
	ReplacesNamesakes bool                `json:"replacesNamesakes" doc:"the answer to namesakes is replace, and not keep"`
	PageAnswers       map[string]string   `json:"pageAnswers,omitempty" doc:"the answers to title:PATH and page:PATH"`
	Pages             []ImportPage        `json:"pages"`
	Skipped           []ImportSkippedFile `json:"skipped"`

	AsksForReaders bool   `json:"asksForReaders,omitempty" doc:"the source's permissions are unknown, so the import needs the answer to readers"`
	Readers        string `json:"readers,omitempty" enum:"agents,portal" doc:"the answer to readers: who may read the new pages"`
}

// LacksReaders reports whether the import must wait until somebody says who may read its pages. d may be nil.
func (d *ImportDocuments) LacksReaders() bool { return d != nil && d.AsksForReaders && d.Readers == "" }

// ImportPage is one converted document.
type ImportPage struct {
	Path       string      `json:"path"`
	Title      string      `json:"title"`
	Outcome    string      `json:"outcome" enum:"create,update,skip,fail"`
	Reason     *i18n.Text  `json:"reason,omitempty" doc:"why it is skipped or fails"`
	Warnings   []i18n.Text `json:"warnings,omitempty"`
	Restricted bool        `json:"restricted,omitempty" doc:"its source lets only some people read it"`
	Namesake   bool        `json:"namesake,omitempty" doc:"an existing page has its title or path, but may be another document"`
	Steps      int         `json:"steps,omitempty" doc:"for a runbook: the steps of a plan that is created from it"`
	HTML       string      `json:"html,omitempty" doc:"in a dry run, for the first pages"`
}

// ImportSkippedFile is a file that is neither a page nor attached to one.
type ImportSkippedFile struct {
	Path   string    `json:"path"`
	Reason i18n.Text `json:"reason"`
}
