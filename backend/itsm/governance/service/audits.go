package service

import (
	"cmp"
	"context"
	"strings"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/governance"
	"holdfast/backend/site"
)

// AuditSample is a sample of the records in a list that were created in the audited period.
type AuditSample struct {
	List       string               `json:"list"`
	Label      i18n.Text            `json:"label,omitzero" doc:"the list in words"`
	Population int                  `json:"population"`
	Records    []site.RecordSummary `json:"records"`
	Mistake    string               `json:"mistake,omitempty"`
	Numbers    []string             `json:"-"`
}

// drawSamples draws a reproducible sample for each of an audit's list queries, among the records created in the audited period. It
// returns none if the audit has no seed.
func drawSamples(ctx context.Context, r *site.ReadContext, auditRecord *record.State, localizer site.Localizer) []AuditSample {
	samples, seed := []AuditSample{}, auditRecord.Text(governance.FieldSeed)
	if seed == "" {
		return samples
	}
	day := func(field string) string {
		return governance.DayOf(auditRecord, field, localizer.Location).Format(time.DateOnly)
	}
	size := int(min(cmp.Or(auditRecord.Integer(governance.FieldSampleSize), governance.DefaultSampleSize), governance.MaxSampleSize))
	for _, list := range auditRecord.Texts(governance.FieldSampleLists) {
		ids, err := queryAllIDs(ctx, r, list, localizer, "created:"+day(governance.FieldFrom)+".."+day(governance.FieldUntil))
		sample, idByNumber := AuditSample{List: list, Population: len(ids), Records: []site.RecordSummary{}}, map[string]record.ID{}
		if err != nil {
			sample.Mistake = localizer.Text(fault.MessageOf(err))
		} else {
			sample.Label = describeList(r, list)
		}
		for _, id := range ids {
			row, _ := r.Tables.Row(id)
			number := cmp.Or(row.Number, id.String())
			sample.Numbers, idByNumber[number] = append(sample.Numbers, number), id
		}
		for _, number := range governance.DrawSample(seed, sample.Numbers, size) {
			sample.Records = append(sample.Records, r.RecordSummary(idByNumber[number]))
		}
		samples = append(samples, sample)
	}
	return samples
}

// describeList puts a list expression into words, such as "Changes · Status: Closed". Filters that name no field stay as written.
func describeList(r *site.ReadContext, expression string) i18n.Text {
	word, filters := governance.ParseListQuery(expression)
	kind, known := r.Kinds.KindByWord(word)
	if !known {
		return i18n.Verbatim(expression)
	}
	parts := []i18n.Text{i18n.Term(kind.PluralLabel())}
	for _, filter := range filters {
		part := i18n.Verbatim(filter)
		name, value, _ := strings.Cut(filter, ":")
		if field, ok := kind.Field(name); ok {
			part = i18n.Join(": ", i18n.Term(field.Label), i18n.Term(r.Label(kind.Name, name, value)))
		}
		parts = append(parts, part)
	}
	return i18n.Join(" · ", parts...)
}

// AuditView has the samples and the findings of an audit.
type AuditView struct {
	Samples  []AuditSample        `json:"samples" doc:"empty if the audit has no seed"`
	Findings []site.RecordSummary `json:"findings"`
}

// GetAudit returns an audit's record samples and its findings.
func GetAudit(ctx context.Context, r *site.ReadContext, state *record.State, localizer site.Localizer) (AuditView, error) {
	return AuditView{
		drawSamples(ctx, r, state, localizer),
		r.RecordSummaries(r.Cache.Referring(governance.KindFinding, governance.FieldAudit, state.ID)),
	}, nil
}
