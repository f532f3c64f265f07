package service

import (
	"bytes"
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/format/mail"
	"holdfast/backend/format/pdf"
	"holdfast/backend/format/tabular"
	"holdfast/backend/itsm/reporting"
	"holdfast/backend/site"
	"holdfast/backend/site/print"
)

// ReportFile describes the file of a metric or of the service report.
type ReportFile struct {
	Name     string `path:"name" doc:"the name of a metric, or service for the service report"`
	Format   string `query:"format" enum:"pdf,csv,xlsx" default:"pdf"`
	Title    string `query:"title" doc:"replaces the report's own title"`
	Sections string `query:"sections" enum:"service,customer,none" doc:"for the service report: what gets a section of its own; defaults to service"`
	Comment  string `query:"comment" maxLength:"4000" doc:"a comment for this file only; in the service report it replaces the stored one"`
	Chart    string `query:"chart" enum:"auto,bar,column,stacked,line,heatmap,pivot" doc:"for the PDF of a single report"`
	site.LocaleParams
	ReportParams
	DrillDown
}

// ReadSectionsFromGrouping accepts the sections of a service report as its grouping, which is where a saved report keeps them.
func (in *ReportFile) ReadSectionsFromGrouping() {
	if in.Name == ServiceReport && in.Sections == "" && slices.Contains(sectionChoices, in.By) {
		in.Sections, in.By = in.By, ""
	}
}

// RenderScheduledReport renders a saved report as of now, as a mail attachment. If its schedule was set on a desktop, it covers only that
// desktop's sites and the report's own site, so that it reveals nothing that the desktop could not see. Otherwise it covers all sites.
func RenderScheduledReport(ctx context.Context, v *site.Services, report *record.State) (mail.File, error) {
	r := v.WithoutRestricted().NewReadContext() // the file is stored on the report, and mailed to its watchers
	r.Actor.Person = report.Created.Author      // whom the filter value "me" means; it grants no access
	if device := r.Cache.Get(
		identity.DeviceRecord(report.Origin(reporting.FieldSchedule).Edit.Device),
	); device == nil || device.Text(identity.FieldRole) != identity.RoleNode {
		r.Sites = append(identity.SitesOf(device), report.Space.Site())
	}
	in := &ReportFile{
		Name: cmp.Or(report.Text(reporting.FieldMetric), ServiceReport), Format: cmp.Or(report.Text(reporting.FieldFormat), "pdf"),
		Title: report.Text(trait.FieldTitle), Chart: report.Text(reporting.FieldChart), ReportParams: ReportParamsOf(report),
	}
	in.ReadSectionsFromGrouping()
	file, _, err := WriteReport(ctx, r, in, site.Localizer{Locale: v.Desk.LocaleFor(report), Location: v.ZoneOfSite(report.Space.Site())})
	return file, err
}

// fileContent is a computed report, ready to be written in any format.
type fileContent struct {
	title   string
	reports []Report // the rows of the CSV file
	params  ReportParams
	print   func(*pdf.Document)
	sheets  func() []tabular.Sheet
}

// computeFileContent computes a single report or the service report.
func computeFileContent(ctx context.Context, r *site.ReadContext, in *ReportFile, localizer site.Localizer) (fileContent, error) {
	if in.Name != ServiceReport {
		report, err := ComputeReport(ctx, r, in.Name, in.ReportParams, DrillDown{}, localizer)
		single := singleReport{r, &report, localizer, *in}
		return fileContent{single.title(), []Report{report}, in.ReportParams, single.print, single.sheets}, err
	}
	c, err := computeServiceReport(ctx, r, in, localizer)
	if err != nil {
		return fileContent{}, err
	}
	return fileContent{c.title, c.breakdowns, c.params, c.print, c.sheets}, nil
}

// WriteReport computes a single report or the service report, and renders it to an in-memory PDF, CSV or XLSX file. It also returns
// the sites that the file names as missing.
func WriteReport(ctx context.Context, r *site.ReadContext, in *ReportFile, localizer site.Localizer) (mail.File, site.MissingSites, error) {
	if in.Format == "pdf" && localizer.Locale.IsZero() {
		localizer.Locale = i18n.For("en") // without a language, English texts would stand beside labels in the site's language
	}
	content, err := computeFileContent(ctx, r, in, localizer)
	if err != nil {
		return mail.File{}, nil, err
	}
	var out bytes.Buffer
	table := site.TableFile{Format: in.Format}
	media := table.MediaType()
	switch in.Format {
	case "pdf":
		media, err = site.MediaPDF, content.writePDF(&out, r, localizer)
	case "xlsx":
		err = tabular.WriteSheets(&out, content.sheets())
	default:
		data := dataTable{r, localizer, content.params, false}.sheet(in.Name, content.reports)
		err = table.Write(&out, data.Name, "", data.Headings, data.Rows)
	}
	lastDay := content.reports[0].To.Add(-time.Millisecond).Format(time.DateOnly)
	name := attachment.SanitiseName(strings.ReplaceAll(content.title, "/", "-") + " " + lastDay + "." + in.Format)
	return mail.File{Name: name, Media: media, Content: out.Bytes()}, content.reports[0].MissingSites, err
}

func (c *fileContent) writePDF(to *bytes.Buffer, r *site.ReadContext, localizer site.Localizer) error {
	letterhead, err := print.For(r.Services).Letterhead(c.title, "", localizer)
	if err != nil {
		return err
	}
	letterhead.Marking = c.reports[0].MissingSites.Warning(localizer.Locale)
	document := pdf.New(letterhead)
	c.print(document)
	return document.Write(to)
}
