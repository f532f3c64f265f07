package api

// ImportWish announces a file to import.
type ImportWish struct {
	As   string `json:"as" enum:"auto,servicenow-log,csv,jsonl" doc:"auto: what the file shows; csv: a table, a workbook too"`
	Name string `json:"name"`
	Size int64  `json:"size" minimum:"0"`
	Kind string `json:"kind,omitempty" doc:"csv: the kind of the records; what the headings speak of when left out"`
}

// ImportAuto has Holdfast find out what a file is.
const ImportAuto = "auto"

// ImportError is a row that could not be read.
type ImportError struct {
	Line   int    `json:"line"`
	Reason string `json:"reason"`
}

// ImportTable is what was found out about a table, to look at and correct.
type ImportTable struct {
	Kind      string           `json:"kind"`
	Tool      string           `json:"tool,omitempty" doc:"that wrote the table, where its headings say so"`
	Key       string           `json:"key,omitempty" doc:"the column that names a row"`
	Columns   []ImportColumn   `json:"columns"`
	Fields    []Choice         `json:"fields" doc:"what a column can go into"`
	Words     []ImportWord     `json:"words" doc:"words in fields that take one of several"`
	Questions []ImportQuestion `json:"questions" doc:"what the file leaves open"`
}

// ImportColumn is a column with some of its values.
type ImportColumn struct {
	Name    string   `json:"name"`
	Field   string   `json:"field,omitempty" doc:"what it goes into; nothing when left out"`
	Samples []string `json:"samples"`
	Due     bool     `json:"due,omitempty" doc:"it says when tickets are due, and is left out: Holdfast reckons that from priority and service"`
}

// ImportWord is a word of a table and what it becomes.
type ImportWord struct {
	Field string `json:"field"`
	Word  string `json:"word"`
	Key   string `json:"key,omitempty" doc:"the choice that it becomes"`
	Known bool   `json:"known" doc:"false: it has no counterpart; another word than a kept one is left out, and a line with an unknown state refused"`
	Kept  bool   `json:"kept,omitempty" doc:"it stays as it is written: a site has categories of its own beside those of the configuration"`
	Count int    `json:"count"`
}

// ImportQuestion is something that the file leaves open.
type ImportQuestion struct {
	About   string         `json:"about" enum:"encoding,separator,sheet,dates,zone,commas,inactive,kind,edited"`
	Answer  string         `json:"answer,omitempty" doc:"what is assumed; left out: nothing can be imported before it is answered"`
	Choices []ImportAnswer `json:"choices"`
}

// ImportAnswer is one answer, with what the file says then.
type ImportAnswer struct {
	Key    string `json:"key"`
	Sample string `json:"sample"`
}

// ImportCorrections are what people change in how a table is understood. What they leave out stays.
type ImportCorrections struct {
	Kind    string                       `json:"kind,omitempty" doc:"what the rows are; the columns are proposed anew for another one"`
	Key     *string                      `json:"key,omitempty" doc:"the column that names a row; empty: none does"`
	Columns map[string]string            `json:"columns,omitempty" doc:"what columns go into, by heading; empty: nothing"`
	Words   map[string]map[string]string `json:"words,omitempty" doc:"what words become, by field and word; empty: nothing"`
	Answers map[string]string            `json:"answers,omitempty" doc:"answers to the table's questions, by what they are about"`
}

// ImportMatch is a name in the file that stands for a record that is here already.
type ImportMatch struct {
	Line  int    `json:"line"`
	Kind  string `json:"kind"`
	Name  string `json:"name"`
	ID    string `json:"id"`
	Title string `json:"title"`
}

// ImportPlan says what an import would do, or has done.
type ImportPlan struct {
	Create  map[string]int `json:"create" doc:"new records by kind"`
	Change  int            `json:"change"`
	Skip    int            `json:"skip"`
	Steps   int            `json:"steps" doc:"rows that become steps of a record's history"`
	Reasons map[string]int `json:"reasons" doc:"why records are skipped"`
	Errors  []ImportError  `json:"errors" doc:"the first ones"`
	Failed  int            `json:"failed" doc:"how many lines could not be read"`
	Samples []string       `json:"samples" doc:"titles of the first records"`
	Matches []ImportMatch  `json:"matches,omitempty" doc:"names that stand for records that are here already, the first ones"`
	Lacking map[string]int `json:"lacking" doc:"new records that lack what a person would be asked for, by field"`
	// LeftOut counts by kind and field.
	LeftOut map[string]map[string]int `json:"leftOut" doc:"new records of which the file says more than their kind has a place for, by kind and what that is"`
	Kept    map[string]int            `json:"kept" doc:"records in which the source says otherwise than people here, by field: what people changed stays"`

	Warnings []ImportWarning `json:"warnings,omitempty" doc:"cells that are not imported although their rows are, by cause and column"`

	Differences     []ImportDifference `json:"differences,omitempty" doc:"what the file says otherwise of records that are here, the first ones"`
	DifferenceCount int                `json:"differenceCount,omitempty"`
}

// ImportWarning tells of cells of one column that are not imported although their rows are.
type ImportWarning struct {
	Cause  string `json:"cause" enum:"unused_text,unreadable,placeholder,shared_tag,duplicate_name"`
	Column string `json:"column"`
	Count  int    `json:"count" doc:"the number of rows"`
	Line   int    `json:"line" doc:"the line of the first cell"`
	Sample string `json:"sample" doc:"the first cell, shortened"`
}

// ImportDifference is a field of a record that is here, of which the file says something else.
type ImportDifference struct {
	Record Ref    `json:"record"`
	Field  string `json:"field"`
	Label  string `json:"label"`
	Type   string `json:"type" doc:"of the field"`
	Day    bool   `json:"day,omitempty" doc:"the field holds a date: both instants are midnight at the site and begin with that date"`
	Here   string `json:"here" doc:"in words; an instant as in RFC 3339"`
	There  string `json:"there" doc:"the same of the file"`
	Kept   bool   `json:"kept" doc:"somebody changed it here, so it stays"`
}

// Import is one import with its progress.
type Import struct {
	ID      string       `json:"id"`
	State   string       `json:"state" enum:"receiving,planning,planned,running,done,cancelled,failed"`
	Name    string       `json:"name"`
	Done    int          `json:"done"`
	Total   int          `json:"total"`
	Rate    float64      `json:"rate" doc:"records per second"`
	Plan    *ImportPlan  `json:"plan,omitempty"`
	Result  *ImportPlan  `json:"result,omitempty"`
	Problem *Failure     `json:"problem,omitempty"`
	Columns []string     `json:"columns,omitempty" doc:"csv: the columns of the file"`
	Mapping string       `json:"mapping,omitempty" doc:"the mapping in use, as YAML"`
	Table   *ImportTable `json:"table,omitempty" doc:"csv: what was found out about the table"`
}
