package service

import (
	"cmp"
	"context"
	"errors"
	"io"
	"slices"
	"strings"

	"github.com/google/uuid"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk/approvals"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/audit"
	"holdfast/backend/engine/finishing"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	continuityservice "holdfast/backend/itsm/continuity/service"
	"holdfast/backend/itsm/governance"
	"holdfast/backend/service/task"
	"holdfast/backend/site"
	"holdfast/backend/site/operations"
)

// DossierBuilder collects the sheets of a dossier. It keeps the first error in err, for the caller to report at the end.
type DossierBuilder struct {
	*site.ReadContext
	Localizer site.Localizer
	audit.Dossier
	Shown map[record.ID]bool // the records that AddRecord has added
	bytes int64              // total size of the enclosed files
	until clock.Stamp        // if not zero, AddRecord leaves out the later history
	Err   error
}

// maxDossierFileBytes limits the total size of the enclosed files, so that a browser can still open the page. Further files are listed
// by name and hash.
const maxDossierFileBytes = 100 << 20

// AddControls adds a chapter with the controls of an audit, their current test results and their evidence.
func (b *DossierBuilder) AddControls(ctx context.Context, auditRecord *record.State) {
	b.AddChapter(b.Localizer.Text(i18n.T("governance.packControls", "Controls and evidence")))
	for _, control := range linkedControls(b.ReadContext, auditRecord) {
		view := evaluateControl(ctx, b.ReadContext, control, b.Localizer)
		facts := []audit.Fact{{
			Label: b.Localizer.Text(i18n.T("governance.packRating", "Current rating")), Text: b.Localizer.Text(auditorRating(view.Light)),
		}}
		for _, result := range view.Proofs {
			text := withRating(result.Text, result.Light, b.Localizer)
			for _, summary := range result.Records {
				text += "\n" + site.JoinNonEmpty(" ", summary.Number, summary.Title)
			}
			facts = append(facts, audit.Fact{Label: result.Label, Text: text})
		}
		b.AddRecord(ctx, control, facts...)
		for _, evidence := range evidenceOf(b.ReadContext, control) {
			var findings []audit.Fact
			if finding := continuityservice.DrillFinding(b.Cache, evidence); !finding.IsZero() {
				label := b.Localizer.Text(i18n.T("drill.finding", "Finding"))
				findings = append(findings, audit.Fact{Label: label, Text: b.Localizer.Text(finding)})
			}
			b.AddRecord(ctx, evidence, findings...)
		}
	}
}

// auditorRating names a traffic-light rating for an auditor, who could misread "none" as "no objections".
func auditorRating(light governance.Light) i18n.Text {
	switch light {
	case governance.Green:
		return i18n.T("governance.packEffective", "effective")
	case governance.Amber:
		return i18n.T("governance.packNeedsAttention", "needs attention")
	case governance.Red:
		return i18n.T("governance.packNotEffective", "not effective")
	default:
		return i18n.T("governance.packUnrated", "not enough evidence")
	}
}

// AddRecord adds a section to the exported document with the given facts and a record's values, approvals, files and history. It does
// nothing for a nil record or a placeholder.
func (b *DossierBuilder) AddRecord(ctx context.Context, state *record.State, facts ...audit.Fact) {
	if state == nil || state.IsPlaceholder() {
		return
	}
	if b.Shown == nil {
		b.Shown = map[record.ID]bool{}
	}
	b.Shown[state.ID] = true
	kind, _ := b.Kinds.Kind(state.Kind)
	sheet := audit.Sheet{
		Title: site.JoinNonEmpty(" ", cmp.Or(state.Text(trait.FieldNumber), b.Localizer.Term(kind.Label)+":"), state.Text(kind.Title)),
		Facts: facts,
	}
	for _, passage := range governance.Passages(kind, state) {
		if passage.Field.Type == record.TypeMoney && len(passage.Value) > 0 {
			amount := b.Currencies().Amount(passage.Value.AsInteger(), state.Text(record.FieldCurrency))
			sheet.AddFact(b.Localizer.Term(passage.Field.Label), amount.Format(b.Localizer.Locale))
		} else if passage.Field.Type != record.TypeEntry && passage.Field.Name != kind.Title && passage.Field.Name != trait.FieldNumber {
			sheet.AddFact(b.Localizer.Term(passage.Field.Label), passageText(b.ReadContext, kind, &passage, b.Localizer))
		}
	}
	for _, vote := range approvals.VotesOn(b.Desk, state) {
		label := i18n.T("governance.packRejectedBy", "Rejected by")
		if vote.Yes {
			label = i18n.T("governance.packApprovedBy", "Approved by")
		}
		name := b.Desk.NameOf(vote.By)
		if vote.Imported {
			name = b.Localizer.Text(i18n.T("governance.packImportedVoter", "{{.name}} (imported)", "name", name))
		}
		sheet.AddFact(
			b.Localizer.Text(label),
			site.JoinNonEmpty(" · ", name, b.Localizer.DateTime(vote.At.Time()), vote.Reason),
		)
	}
	for _, file := range attachment.Of(state) {
		sheet.Files = append(sheet.Files, b.enclose(file))
	}
	rows, err := b.Store.History(ctx, state.ID)
	b.Err = cmp.Or(b.Err, err)
	for _, row := range rows {
		if field, known := kind.Field(row.Field); known && !field.Hidden && row.Field != trait.FieldPhases && !b.isLater(state, &row) {
			sheet.Steps = append(sheet.Steps, audit.Step{
				Entry: row.Commit, At: b.Localizer.DateTime(row.At.Time()), By: cmp.Or(b.Desk.NameOf(row.Author), "Holdfast"),
				Result: row.Result,
				Fact: audit.Fact{
					Label: b.Localizer.Term(field.Label),
					Text:  passageText(b.ReadContext, kind, &governance.Passage{Field: &field, Value: row.To}, b.Localizer),
				},
			})
		}
	}
	b.Add(sheet)
}

// isLater reports whether a row of a record's history is from after until. An entry may be backdated, like the breach of a changed SLA.
func (b *DossierBuilder) isLater(state *record.State, row *record.Change) bool {
	isBackdated := func(item record.Item) bool { return item.Edit == row.Edit && item.At > b.until }
	return b.until != 0 && (row.At > b.until || slices.ContainsFunc(state.Fields[row.Field].Items, isBackdated))
}

// passageText formats a field value or list entry as plain text, with localised dates and times.
func passageText(r *site.ReadContext, kind *record.Kind, p *governance.Passage, localizer site.Localizer) string {
	switch {
	case len(p.Value) == 0 || p.Field.Type == record.TypeEntry || p.Field.Type == record.TypeMarkdown:
		return p.PlainText()
	case p.Field.Day:
		return localizer.StoredDate(p.Value.AsInstant().Time())
	case p.Field.Type == record.TypeInstant:
		return localizer.DateTime(p.Value.AsInstant().Time())
	case p.Field.Type == record.TypeChoice:
		return localizer.Term(r.ExportValue(kind, *p.Field, p.Value))
	}
	return r.ExportValue(kind, *p.Field, p.Value)
}

// enclose reads an attachment to embed it in an exported audit pack or subject access export, and counts it against the export's limit,
// maxDossierFileBytes. A file that does not fit or cannot be read has only its name and hash.
func (b *DossierBuilder) enclose(file attachment.File) audit.Enclosure {
	content := readAttachment(b.ReadContext, file, maxDossierFileBytes-b.bytes)
	b.bytes += int64(len(content))
	return audit.Enclosure{Name: file.Name, Hash: file.Blob.String(), Content: content}
}

// readAttachment returns a file's content, or nil if it exceeds bytesMax or cannot be read on this device.
func readAttachment(r *site.ReadContext, file attachment.File, bytesMax int64) []byte {
	if file.Size > bytesMax {
		return nil
	}
	opened, err := r.Files.Open(file.Blob)
	if err != nil {
		return nil
	}
	content, err := io.ReadAll(opened)
	if errors.Join(err, opened.Close()) != nil {
		return nil
	}
	return content
}

// AuditPack returns a signed HTML page with an audit's plan, controls, evidence, samples and findings. The page embeds the committed
// history of those records for verification. A closed audit's samples are shown as they stood then. Its readers are outside the teams, so
// it has restricted records only on request.
func AuditPack(
	ctx context.Context, r *site.ReadContext, history operations.Audit, id string, restricted bool, localizer site.Localizer,
) ([]byte, error) {
	if !restricted {
		r = r.WithoutRestricted().NewReadContext()
	}
	state, err := r.Find(ctx, governance.KindAudit, id)
	if err != nil {
		return nil, err
	}
	b := &DossierBuilder{ReadContext: r, Localizer: localizer}
	b.Locale = localizer.Locale
	b.Title = localizer.Text(i18n.T("governance.packTitle", "Audit pack: {{.title}}", "title", state.Text(trait.FieldTitle)))
	b.Notes = []string{
		localizer.Text(i18n.T(
			"governance.packCreated", "Created by {{.person}} on {{.at}}. Times are in {{.zone}}.", "person", r.Desk.NameOf(r.Actor.Person),
			"at", localizer.DateTime(r.AsOf), "zone", localizer.Location,
		)),
		localizer.Text(i18n.T(
			"governance.packVerify", "Verify this file with: holdfast audit verify FILE. No data folder or network is required.",
		)),
		localizer.Text(i18n.T(
			"governance.packHistory",
			"The file also contains the signed edits of the records that it shows, except for edits that changed other records too.",
		)),
	}
	b.AddChapter(localizer.Text(i18n.T("governance.packPlan", "Plan and scope")))
	b.AddRecord(ctx, state)
	b.AddControls(ctx, state)
	past := r.Cache.WhenFinished(state)
	if r.Desk.IsFinal(state) {
		b.until = finishing.FinishedAt(state)
	}
	for _, sample := range drawSamples(ctx, r, state, b.Localizer) {
		drawn := localizer.Text(i18n.T(
			"governance.packDrawn", "{{.drawn}} of {{.population}}: those with the lowest SHA-256 of “{{.seed}}:NUMBER”.", "drawn",
			len(sample.Records), "population", sample.Population, "seed", state.Text(governance.FieldSeed),
		))
		b.AddChapter(
			localizer.Text(i18n.T("governance.packSample", "Sample: {{.list}}", "list", sample.List)), cmp.Or(sample.Mistake, drawn),
		)
		b.Add(audit.Sheet{
			Title: localizer.Text(i18n.T("governance.packPopulation", "Population")), Folded: true,
			Facts: []audit.Fact{{
				Label: localizer.Text(i18n.T("governance.packNumbers", "Numbers")), Text: strings.Join(sample.Numbers, " "),
			}},
		})
		for _, summary := range sample.Records {
			b.AddRecord(ctx, past.Get(uuid.MustParse(summary.ID)))
		}
	}
	b.until = 0 // corrective actions continue after the audit
	b.AddChapter(localizer.Text(i18n.T("governance.packFindings", "Findings and corrective actions")))
	for _, finding := range r.Cache.Referring(governance.KindFinding, governance.FieldAudit, state.ID) {
		for _, related := range append([]*record.State{finding}, r.Cache.Referring(task.Task, task.FieldFor, finding.ID)...) {
			b.AddRecord(ctx, related)
		}
	}
	pack, err := audit.Pack(&b.Dossier, func(w io.Writer) error { return history.Excerpt(ctx, w, b.Shown) }, history.Signer())
	return pack, cmp.Or(r.Cache.Err(), b.Err, err)
}
