package service

import (
	"time"

	"holdfast/backend/service/metrics"
	"holdfast/backend/site"
)

// Report is a computed metric with its rows.
type Report struct {
	Name       string             `json:"name"`
	Label      string             `json:"label"`
	Subject    string             `json:"subject" doc:"the label for a heading, with the statistic of a time, such as Time to resolution, median"`
	Title      string             `json:"title,omitempty" doc:"the subject and the grouping as a heading, such as Tickets created by category"`
	Unit       string             `json:"unit" enum:"count,minutes,milliseconds,percent,score,money,number"`
	Total      *float64           `json:"total" doc:"null if there is no data"`
	Text       string             `json:"text" doc:"the formatted total"`
	Count      int                `json:"count" doc:"the number of data points"`
	Detail     string             `json:"detail" doc:"count, statistics and distribution as text"`
	Statistics map[string]float64 `json:"statistics,omitempty" doc:"median, mean, p90"`
	Spread     []int              `json:"spread,omitempty" doc:"for a survey: how often each rating was given, lowest first"`
	Before     *ReportRow         `json:"before,omitempty" doc:"the total of the previous period"`
	Better     int                `json:"better" doc:"1: higher is better; -1: lower is better; 0: neutral"`
	From       time.Time          `json:"from,omitzero"`
	To         time.Time          `json:"to"`
	Zone       string             `json:"zone" doc:"the time zone in which the days of the period begin and end"`
	Period     string             `json:"period" doc:"as display text"`
	By         string             `json:"by" doc:"the display name of the field or period by which the rows are grouped"`
	Grouping   string             `json:"grouping,omitempty" doc:"the grouping as a phrase that follows the label in a title, such as by priority"`
	Where      []string           `json:"where" doc:"as display text"`
	Ordered    bool               `json:"ordered" doc:"the rows are time intervals or ratings"`
	RowUnit    string             `json:"rowUnit" doc:"the unit of the rows; rows by rating count the answers"`
	Rows       []ReportRow        `json:"rows"`
	Notes      []string           `json:"notes,omitempty" doc:"data that is not included, and why"`
	Definition string             `json:"definition,omitempty"`
	Records    []ReportRecord     `json:"records,omitempty"`

	Dimensions  []ReportDimension `json:"dimensions" doc:"the groupings, in the order of by"`
	Additive    bool              `json:"additive" doc:"the values are counts or sums, so the series of a chart can be stacked"`
	Basis       string            `json:"basis,omitempty" doc:"what the total was computed from, such as 45 of 50"`
	Missing     string            `json:"missing,omitempty" doc:"why the total is null"`
	Target      *ReportTarget     `json:"target,omitempty"`
	With        *Report           `json:"with,omitempty" doc:"the second metric; its rows have the same keys in the same order"`
	RecordCount int               `json:"recordCount,omitempty" doc:"with explain: the number of records before offset and limit"`

	Previous *PreviousValue `json:"previous,omitempty" doc:"with compare: the total of the previous period, and the change"`
	Filters  []string       `json:"filters,omitempty" doc:"for a second metric: the values of where that apply to it"`
	Search   string         `json:"q,omitempty" doc:"for a second metric: the search, if it applies to it"`

	Warnings []string `json:"warnings,omitempty" doc:"options of the request that had no effect"`

	MissingSites site.MissingSites `json:"missingSites,omitempty" doc:"the sites whose records are not counted; the first note names them"`

	query *metrics.Query
	scope map[string][]string // the keys that the filters select, by field; negated filters are not included
}

// OtherNotes returns the notes without the one about missing sites.
func (r *Report) OtherNotes() []string {
	if len(r.MissingSites) > 0 {
		return r.Notes[1:]
	}
	return r.Notes
}

// ReportRow is the metric's value for one group.
type ReportRow struct {
	Key     string   `json:"key"`
	Label   string   `json:"label"`
	Display string   `json:"display,omitempty" doc:"what people are shown instead of the label, for a time interval"`
	Value   *float64 `json:"value"`
	Text    string   `json:"text"`
	Count   int      `json:"count"`

	Keys     []string       `json:"keys,omitempty" doc:"one key for each dimension; with two, key and label join both"`
	Labels   []string       `json:"labels,omitempty" doc:"what people are shown for each of the keys"`
	Basis    string         `json:"basis,omitempty" doc:"what a percentage, score or average was computed from, such as 45 of 50"`
	Missing  string         `json:"missing,omitempty" doc:"why the value is null"`
	Met      *bool          `json:"met,omitempty" doc:"whether the value meets the target; absent without a target or a value"`
	Previous *PreviousValue `json:"previous,omitempty" doc:"with compare: the same group in the previous period"`

	Numerator   *float64 `json:"numerator,omitempty" doc:"for a ratio: the value that is divided"`
	Denominator *float64 `json:"denominator,omitempty" doc:"for a ratio: the value by which it is divided"`
}

// PreviousValue is a group's value in the previous period. Time intervals are paired by their position in the period.
type PreviousValue struct {
	Value      *float64 `json:"value"`
	Text       string   `json:"text"`
	Count      int      `json:"count"`
	Basis      string   `json:"basis,omitempty"`
	Change     *float64 `json:"change" doc:"the current value minus this one; null if either is missing"`
	ChangeText string   `json:"changeText" doc:"the change with its sign and unit"`
}

// ReportDimension is one grouping of a report.
type ReportDimension struct {
	Name    string      `json:"name" doc:"as in by"`
	Label   string      `json:"label"`
	Time    bool        `json:"time" doc:"its groups are time intervals"`
	Ordered bool        `json:"ordered" doc:"its groups are in their natural order instead of being ranked by value"`
	Groups  []ReportRow `json:"groups" doc:"in display order, each with its subtotal"`
	Omitted int         `json:"omitted,omitempty" doc:"the number of groups that top leaves out"`
}

// ReportTarget compares a report with a target value.
type ReportTarget struct {
	Value float64 `json:"value" doc:"in the report's unit"`
	Text  string  `json:"text" doc:"with its direction, such as ≥ 95.0 %"`
	Met   *bool   `json:"met,omitempty" doc:"whether the total meets it or, for a grouped count or sum, every row; absent without data"`
}

// ReportRecord is a record that contributes to a metric.
type ReportRecord struct {
	Record site.RecordSummary `json:"record"`
	At     time.Time          `json:"at"`
	Text   string             `json:"text" doc:"its contribution"`
}

// ReportParams selects the period, grouping and filters of a report.
type ReportParams struct {
	Period    string   `query:"period" doc:"such as 30d or last_month, see /reports; defaults to all"`
	From      string   `query:"from" doc:"the start of the period, inclusive: 2026-03-01, today-7, or RFC 3339"`
	To        string   `query:"to" doc:"the end of the period, exclusive"`
	By        string   `query:"by" doc:"one or two groupings, separated by a comma: a field, or day, week, month, quarter, year or fiscal_year; time selects a suitable interval"`
	Where     []string `query:"where,explode" doc:"FIELD=VALUE; several values for one field match any of them"`
	Statistic string   `query:"statistic" enum:"median,mean,p90,sum" doc:"for time metrics; defaults to median"`

	Kind       string `query:"kind" doc:"for count, sum, average, median and percentile: the record kind, or ticket for incidents and requests"`
	Field      string `query:"field" doc:"for an aggregate other than count: a numeric field of the kind or, for distinct, any other"`
	Date       string `query:"date" doc:"with kind: the date field to which the period and a time grouping apply; defaults to createdAt"`
	Percentile int    `query:"percentile" minimum:"0" maximum:"100" doc:"for percentile, where it defaults to 90, or instead of a statistic"`
	Search     string `query:"q" doc:"only the records that a full-text search finds"`
	Top        int    `query:"top" minimum:"0" doc:"only the first groups of each ranked dimension; 0 for all"`
	Compare    bool   `query:"compare" doc:"adds the previous period's value to each row"`
	Target     string `query:"target" doc:"a value to compare with, such as 95 %, 4 h or >= 20"`
	With       string `query:"with" doc:"a second metric over the same period, filters and grouping, such as resolved beside created; or a denominator with its own options, such as percent_of:created?where=priority=1 or per:count?kind=asset&period=all"`
}

// DrillDown selects the contributing records to return with a report.
type DrillDown struct {
	Explain bool   `query:"explain" doc:"adds the definition and the records"`
	Row     string `query:"row" doc:"the key of the row whose records these are, or of a group of the first dimension"`
	Column  string `query:"column" doc:"the key of a group of the second dimension"`
	Earlier bool   `query:"earlier" doc:"with compare: the records of the previous period"`
	Offset  int    `query:"offset" minimum:"0"`
	Limit   int    `query:"limit" minimum:"0" doc:"the maximum number of records; 0 for all"`

	Denominator bool `query:"denominator" doc:"for a ratio: the records of the denominator instead of the numerator"`
}

// MetricList lists the available metrics and periods.
type MetricList struct {
	Figures []MetricView  `json:"figures"`
	Periods []site.Choice `json:"periods"`

	Aggregates []site.Choice `json:"aggregates" doc:"count, sum, average and the others that take the place of a metric's name"`
	Kinds      []site.Choice `json:"kinds" doc:"the record kinds that they accept"`
	Intervals  []site.Choice `json:"intervals" doc:"the groupings by time"`
	Sources    []site.Choice `json:"sources" doc:"the kinds to offer: the common ones first, and without the program's own settings"`
}

// MetricView describes a metric.
type MetricView struct {
	Name       string        `json:"name"`
	Label      string        `json:"label"`
	Unit       string        `json:"unit"`
	Definition string        `json:"definition"`
	Fields     []site.Choice `json:"fields" doc:"the fields available for grouping and filtering"`
	Timed      bool          `json:"timed" doc:"the metric accepts a statistic"`
	Periodic   bool          `json:"periodic" doc:"the metric accepts a period"`
}

// ReportFields lists what a report can be grouped by, filtered by and computed from.
type ReportFields struct {
	Fields []ReportField `json:"fields"`
}

// ReportField is a field of the reported records or of a related record, or a dimension of a metric.
type ReportField struct {
	Name    string        `json:"name" doc:"as in by, where, field and date; caller.department is a field of the requester"`
	Label   string        `json:"label"`
	Via     string        `json:"via,omitempty" doc:"for a field of a related record: the label of the reference, such as Requester"`
	Type    string        `json:"type" enum:"choice,ref,text,number,money,minutes,date"`
	Target  string        `json:"target,omitempty" doc:"for ref: the kind of the referenced records"`
	Choices []site.Choice `json:"choices,omitempty" doc:"for choice: its values"`
	SplitBy string        `json:"splitBy,omitempty" doc:"when this field is measured, a record has one value for each of its keys in that field"`
}

// ReportProgress says how far the data for reports has been prepared.
type ReportProgress struct {
	Ready bool `json:"ready"`
	Done  int  `json:"done" doc:"records read so far"`
	Total int  `json:"total" doc:"an estimate of the records to read"`
}
