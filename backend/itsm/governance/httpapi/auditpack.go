package httpapi

import (
	"cmp"
	"context"
	"io"
	"strings"

	"github.com/danielgtaylor/huma/v2"
	"github.com/google/uuid"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/audit"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/governance"
	governanceservice "holdfast/backend/itsm/governance/service"
	"holdfast/backend/service/task"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

type auditPackInput struct {
	web.LocalizedByID
	Restricted bool `query:"restricted" doc:"also include the restricted records that you may read"`
}

// downloadAuditPack returns a signed HTML page with an audit's plan, controls, evidence, samples and findings. The
// page embeds the committed history of those records for verification. Its readers are outside the teams, so it has restricted records only
// on request.
func downloadAuditPack(
	ctx context.Context, r *site.ReadContext, in *auditPackInput, localizer site.Localizer,
) (*huma.StreamResponse, error) {
	if !in.Restricted {
		r = r.WithoutRestricted().NewReadContext()
	}
	state, err := r.Find(ctx, governance.KindAudit, in.ID)
	if err != nil {
		return nil, err
	}
	b := &governanceservice.DossierBuilder{ReadContext: r, Localizer: localizer}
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
	for _, sample := range governanceservice.DrawSamples(ctx, r, state, b.Localizer) {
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
			b.AddRecord(ctx, r.Cache.Get(uuid.MustParse(summary.ID)))
		}
	}
	b.AddChapter(localizer.Text(i18n.T("governance.packFindings", "Findings and corrective actions")))
	for _, finding := range r.Cache.Referring(governance.KindFinding, governance.FieldAudit, state.ID) {
		for _, related := range append([]*record.State{finding}, r.Cache.Referring(task.Task, task.FieldFor, finding.ID)...) {
			b.AddRecord(ctx, related)
		}
	}
	pack, err := audit.Pack(&b.Dossier, func(w io.Writer) error { return r.Audit.Excerpt(ctx, w, b.Shown) }, r.Audit.Signer())
	return web.DownloadBytes("text/html", "audit-pack.html", pack), cmp.Or(r.Cache.Err(), b.Err, err)
}
