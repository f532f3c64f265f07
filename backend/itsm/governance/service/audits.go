package service

import (
	"cmp"
	"context"
	"hash/crc32"
	"slices"
	"strconv"
	"strings"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/finishing"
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

// populationOf returns the records of a list that were created in an audit's period.
func populationOf(
	ctx context.Context, r *site.ReadContext, auditRecord *record.State, list string, localizer site.Localizer,
) (lines []finishing.Line, err error) {
	day := func(field string) string {
		return governance.DayOf(auditRecord, field, localizer.Location).Format(time.DateOnly)
	}
	ids, err := queryAllIDs(ctx, r, list, localizer, "created:"+day(governance.FieldFrom)+".."+day(governance.FieldUntil))
	for _, id := range ids {
		lines = append(lines, finishing.Line{Record: id, Group: groupOf(list)})
	}
	return lines, err
}

// groupOf names a list in a stored result, which must not repeat its text.
func groupOf(list string) string {
	return strconv.FormatUint(uint64(crc32.ChecksumIEEE([]byte(list))), 36)
}

// populations is the result of an audit. A list with a mistake has no records.
func populations(ctx context.Context, r *site.ReadContext, auditRecord *record.State) (lines []finishing.Line, _ error) {
	for _, list := range auditRecord.Texts(governance.FieldSampleLists) {
		own, err := populationOf(ctx, r, auditRecord, list, site.Localizer{Locale: r.Locale, Location: r.Zone()})
		if err != nil && !fault.Is(err, fault.Invalid) {
			return nil, err
		}
		lines = append(lines, own...)
	}
	return lines, nil
}

// drawSamples draws a reproducible sample for each of an audit's list queries, among the records created in the audited period. It
// returns none if the audit has no seed. A closed audit draws from the records that its lists had then.
func drawSamples(ctx context.Context, r *site.ReadContext, auditRecord *record.State, localizer site.Localizer) []AuditSample {
	samples, seed := []AuditSample{}, auditRecord.Text(governance.FieldSeed)
	if seed == "" {
		return samples
	}
	stored, isStored := r.FinalResult(ctx, auditRecord)
	size := int(min(cmp.Or(auditRecord.Integer(governance.FieldSampleSize), governance.DefaultSampleSize), governance.MaxSampleSize))
	for _, list := range auditRecord.Texts(governance.FieldSampleLists) {
		group := groupOf(list)
		lines := slices.DeleteFunc(slices.Clone(stored), func(line finishing.Line) bool { return line.Group != group })
		var err error
		if !isStored {
			lines, err = populationOf(ctx, r, auditRecord, list, localizer)
		}
		sample, byNumber := AuditSample{List: list, Population: len(lines), Records: []site.RecordSummary{}}, map[string]finishing.Line{}
		if err != nil {
			sample.Mistake = localizer.Text(fault.MessageOf(err))
		} else {
			sample.Label = describeList(r, list)
		}
		for _, line := range lines {
			row, _ := r.LookupRow(line.Record)
			number := cmp.Or(row.Number, line.Record.String())
			sample.Numbers, byNumber[number] = append(sample.Numbers, number), line
		}
		for _, number := range governance.DrawSample(seed, sample.Numbers, size) {
			summary := r.RecordSummary(byNumber[number].Record)
			if isStored {
				summary = r.PastSummary(r.AsItStood(byNumber[number]))
			}
			sample.Records = append(sample.Records, summary)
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
