package imports

import (
	"holdfast/backend/core/i18n"
	"holdfast/backend/site"
)

// ImportRequest describes a file that is about to be imported.
type ImportRequest struct {
	As   string `json:"as" enum:"auto,servicenow-log,csv,jsonl,documents" doc:"auto: detect the format; csv: a table, including workbooks"`
	Name string `json:"name"`
	Size int64  `json:"size" minimum:"0"`
	Kind string `json:"kind,omitempty" doc:"for csv: the kind of the records; detected from the headings by default. For documents: article or runbook"`

	Files []ImportFile `json:"files,omitempty" doc:"for several documents: the files that the upload holds, one after another"`
}

// ImportAuto selects automatic detection of the file format.
const ImportAuto = "auto"

// ImportError is a row that could not be read.
type ImportError struct {
	Line   int       `json:"line"`
	Reason i18n.Text `json:"reason"`
	Code   string    `json:"code,omitempty" doc:"identifies the reason in every language, such as unknownState"`
}

// ImportTable is the detected structure and mapping of a table, which the user can review and correct.
type ImportTable struct {
	Kind      string               `json:"kind"`
	Tool      string               `json:"tool,omitempty" doc:"the tool that exported the table, if its headings identify it"`
	Key       string               `json:"key,omitempty" doc:"the column that identifies a row"`
	Columns   []ImportColumn       `json:"columns"`
	Fields    []site.Choice        `json:"fields" doc:"the fields to which a column can be mapped"`
	Words     []ImportValueMapping `json:"words" doc:"the values found for choice fields and flags; those of a flag are yes and no"`
	Questions []ImportQuestion     `json:"questions" doc:"the open questions, and the settings that have an answer"`

	Assumptions []i18n.Text `json:"assumptions,omitempty" doc:"what the import supplies or decides for all rows"`

	Saved    *ImportSavedMapping `json:"saved,omitempty" doc:"the mapping that was saved for these headings"`
	Reusable bool                `json:"reusable,omitempty" doc:"the mapping can be saved: the file is a table with a header row"`
}

// ImportSavedMapping is the site's mapping for a table's headings, or else the one that this device remembers.
type ImportSavedMapping struct {
	Name  string `json:"name,omitempty" doc:"of the site's mapping; absent for the device's"`
	State string `json:"state" enum:"used,declined,other_kind" doc:"other_kind: it is not used, because the table lists another kind"`
}

// The states of a saved mapping.
const (
	SavedUsed      = "used"
	savedDeclined  = "declined"
	savedOtherKind = "other_kind"
)

// ImportColumn is a column with some of its values.
type ImportColumn struct {
	Name    string   `json:"name"`
	Field   string   `json:"field,omitempty" doc:"the target field; absent if the column is not imported"`
	Samples []string `json:"samples"`
	Due     bool     `json:"due,omitempty" doc:"the column holds due dates and is skipped, because Holdfast computes them from priority and service"`

	Doubt string `json:"doubt,omitempty" enum:"guessed,ambiguous,values,competing" doc:"why the question about columns lists it"`
}

// ImportValueMapping maps a value in the table to a choice.
type ImportValueMapping struct {
	Field string `json:"field"`
	Word  string `json:"word"`
	Key   string `json:"key,omitempty" doc:"the choice to which it is mapped"`
	Known bool   `json:"known" doc:"false if no choice matches; the value is then skipped unless it is kept, and a row with an unknown state is rejected"`
	Kept  bool   `json:"kept,omitempty" doc:"the value is imported unchanged, because a site can have categories beyond the configured ones"`
	Count int    `json:"count"`

	Suggested string   `json:"suggested,omitempty" doc:"for an unknown value, the choice that the answer values=suggested gives it"`
	Choices   []string `json:"choices,omitempty" doc:"for an unknown value, the choices to which it can be mapped"`
}

// ImportQuestion is something about a table that the user can decide.
type ImportQuestion struct {
	About     string         `json:"about" enum:"encoding,separator,sheet,dates,zone,commas,inactive,kind,edited,cost,keys,item,dollar,yen,krone,rupee,amounts,values,headings,scale,columns,unreadable,equal,changed,seats,ratings,status,renewal,title,unit,currency"`
	Column    string         `json:"column,omitempty" doc:"the column that the question is about; its answer then has the key about:column"`
	Answer    string         `json:"answer,omitempty" doc:"if absent, the question is open, and the import cannot be run"`
	Suggested string         `json:"suggested,omitempty" doc:"of an open question: the answer that the plan and the mapping show"`
	Choices   []ImportAnswer `json:"choices"`
}

// Key returns the name under which ImportCorrections has the answer.
func (q ImportQuestion) Key() string {
	if q.Column == "" {
		return q.About
	}
	return q.About + ":" + q.Column
}

// ImportAnswer is a possible answer, with a sample of how the file is then read.
type ImportAnswer struct {
	Key    string    `json:"key"`
	Sample i18n.Text `json:"sample"`
}

// ImportCorrections holds the user's corrections to the detected mapping. Omitted settings stay unchanged.
type ImportCorrections struct {
	Kind    string                       `json:"kind,omitempty" doc:"the kind of the records; changing it resets the column mapping"`
	Key     *string                      `json:"key,omitempty" doc:"the column that identifies a row; empty for none"`
	Columns map[string]string            `json:"columns,omitempty" doc:"the target field by heading; empty skips the column"`
	Words   map[string]map[string]string `json:"words,omitempty" doc:"the target choice by field and value; empty skips the value"`
	Answers map[string]string            `json:"answers,omitempty" doc:"answers to the questions, keyed by their about value, or by about:column"`

	IgnoreSaved *bool `json:"ignoreSaved,omitempty" doc:"true declines the mappings that the site and the device have saved"`
}

// ImportMatch is a name in the file that refers to an existing record.
type ImportMatch struct {
	Line  int    `json:"line"`
	Kind  string `json:"kind"`
	Name  string `json:"name"`
	ID    string `json:"id"`
	Title string `json:"title"`
}

// ImportPlan summarises what an import would do, or has done.
type ImportPlan struct {
	Create        map[string]int            `json:"create" doc:"new records by kind"`
	Change        int                       `json:"change"`
	Skip          int                       `json:"skip"`
	Steps         int                       `json:"steps" doc:"rows that become entries in a record's history"`
	Reasons       map[string]int            `json:"reasons" doc:"why records are skipped"`
	ReasonCodes   map[string]int            `json:"reasonCodes,omitempty" doc:"the counts of reasons by a code that does not change, such as recordExists"`
	ReasonLines   map[string][]int          `json:"reasonLines,omitempty" doc:"the first 200 lines for each of the reasons"`
	Errors        []ImportError             `json:"errors" doc:"the first errors"`
	Failed        int                       `json:"failed" doc:"how many lines could not be read"`
	Samples       []string                  `json:"samples" doc:"titles of the first records"`
	Matches       []ImportMatch             `json:"matches,omitempty" doc:"the first names that refer to existing records"`
	MissingFields map[string]int            `json:"lacking" doc:"the number of new records with a missing required value, by field"`
	LeftOut       map[string]map[string]int `json:"leftOut" doc:"the number of new records with data that their kind has no field for, by kind and field"`
	Kept          map[string]int            `json:"kept" doc:"the number of records whose local edits are kept although the file differs, by field"`
	Labels        map[string]i18n.Text      `json:"labels,omitempty" doc:"the display text for each reason and field in reasons, lacking, leftOut and kept"`

	RejectedRowsID string `json:"rejectedRowsId,omitempty" doc:"the id of the import, if the rejected rows of its table can be downloaded"`

	Restricted map[string]int `json:"restricted,omitempty" doc:"in a dry run, the number of records that get a default restriction, by team name"`

	Preview []ImportDifference `json:"preview,omitempty" doc:"the values of the first records that a table creates, each in there"`

	Warnings []ImportWarning `json:"warnings,omitempty" doc:"cells that are not imported although their rows are, by cause and column"`

	Differences     []ImportDifference `json:"differences,omitempty" doc:"the first differences between the file and existing records"`
	DifferenceCount int                `json:"differenceCount,omitempty"`
}

// ImportWarning reports cells of one column that are skipped although their rows are imported.
type ImportWarning struct {
	Cause  string `json:"cause" enum:"unused_text,unreadable,placeholder,shared_tag,duplicate_name,unused_column,secret,unresolved,circular,product_key,unknown_class,rounded,namesake,name_only,checked_in,mixed_currencies,third_decimal,misfit,row_numbers,partial,merged_person,shared_key,repeated_key,public_comments,unlikely_date,overridden,several_people,uncompared"`
	Column string `json:"column"`
	Count  int    `json:"count" doc:"the number of rows"`
	Line   int    `json:"line" doc:"the line of the first cell"`
	Sample string `json:"sample" doc:"the first cell, shortened"`

	Currency string `json:"currency,omitempty" doc:"that the amounts get, if the warning is about that"`
	Kept     bool   `json:"kept,omitempty" doc:"the cells are kept in the additional details or in a note"`

	Detail i18n.Text `json:"detail,omitzero" doc:"which part of the cells is used, if the warning is about that"`
}

// ImportDifference is a field of an existing record for which the file has a different value.
type ImportDifference struct {
	Record site.Ref `json:"record"`
	Field  string   `json:"field"`
	Label  string   `json:"label"`
	Type   string   `json:"type" doc:"the field's type"`
	Day    bool     `json:"day,omitempty" doc:"the field holds a date: both instants are midnight at the site and begin with that date"`
	Here   string   `json:"here" doc:"the current value as text; an instant is in RFC 3339 format"`
	There  string   `json:"there" doc:"the value in the file, in the same format"`
	Kept   bool     `json:"kept" doc:"the value was edited locally, so it is kept"`

	HereCurrency  string `json:"hereCurrency,omitempty" doc:"of an amount"`
	ThereCurrency string `json:"thereCurrency,omitempty" doc:"of an amount"`
}

// Import is one import with its progress.
type Import struct {
	ID      string        `json:"id"`
	State   string        `json:"state" enum:"receiving,planning,planned,running,done,cancelled,failed"`
	Name    string        `json:"name"`
	Done    int           `json:"done"`
	Total   int           `json:"total"`
	Rate    float64       `json:"rate" doc:"records per second"`
	Plan    *ImportPlan   `json:"plan,omitempty"`
	Result  *ImportPlan   `json:"result,omitempty"`
	Problem *site.Failure `json:"problem,omitempty"`
	Columns []string      `json:"columns,omitempty" doc:"csv: the columns of the file"`
	Mapping string        `json:"mapping,omitempty" doc:"the mapping in use, as YAML"`
	Table   *ImportTable  `json:"table,omitempty" doc:"for csv: the detected structure and mapping"`

	Documents *ImportDocuments `json:"documents,omitempty"`
}
