package httpapi

import (
	"context"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/backend/core/i18n"
	reportingservice "holdfast/backend/itsm/reporting/service"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

type reportFileInput struct{ reportingservice.ReportFile }

// Resolve implements huma.Resolver.
func (in *reportFileInput) Resolve(ctx huma.Context) []error {
	return resolveGroupings(ctx, &in.ReportParams)
}

// downloadReport validates the options and returns a metric or the service report as a PDF, CSV or XLSX download.
func downloadReport(
	ctx context.Context, r *site.ReadContext, input *reportFileInput, localizer site.Localizer,
) (*huma.StreamResponse, error) {
	in := &input.ReportFile
	in.ReadSectionsFromGrouping()
	if in.Sections != "" && in.Name != reportingservice.ServiceReport {
		return nil, reportingservice.InvalidReport(i18n.T(
			"reportFile.sectionsNotApplicable", "Only the service report has sections. Leave them out, or group this report instead.",
		))
	}
	if err := reportingservice.CheckReportOptions(reportingservice.KnownMetrics(r), in.Name, in.ReportParams, in.DrillDown); err != nil {
		return nil, err
	}
	if in.Explain && (in.Format == "pdf" || in.Name == reportingservice.ServiceReport) {
		return nil, reportingservice.InvalidReport(i18n.T(
			"reporting.explainNotApplicable", "Only the CSV or XLSX file of a single metric can list its records. Leave out explain.",
		))
	}
	if in.Explain {
		return downloadRecords(ctx, r, in, localizer)
	}
	file, missing, err := reportingservice.WriteReport(ctx, r, in, localizer)
	return web.WithWarnings(web.DownloadBytes(file.Media, file.Name, file.Content), missing.Warning(localizer.Locale)), err
}
