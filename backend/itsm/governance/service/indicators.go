package service

import (
	"cmp"
	"context"
	"slices"
	"strconv"
	"strings"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/clusterrecovery"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/asset/assetconfig"
	"holdfast/backend/itsm/governance"
	reportingservice "holdfast/backend/itsm/reporting/service"
	"holdfast/backend/site"
)

// ControlResult is the result of one test or indicator of a control.
type ControlResult struct {
	Label   string               `json:"label"`
	Light   governance.Light     `json:"light" enum:"none,green,amber,red"`
	Text    string               `json:"text"`
	Records []site.RecordSummary `json:"records,omitempty" doc:"up to 20 records: failing ones, then those without data; or the evidence of the last test"`
	Unknown int                  `json:"unknown" doc:"how many records had no data; they never count as passed"`

	manualTest *site.RecordSummary // the evidence record, if this is the result of a manual test
}

const maxFailingShown = 20

// listQuery converts a list expression, which is a kind followed by filters, and the filters in more to that kind's table and a query
// for its first maxFailingShown matches. Dates use the localizer's time zone.
func listQuery(
	ctx context.Context, r *site.ReadContext, expression string, localizer site.Localizer, more ...string,
) (*query.Table, query.Request, error) {
	kind, filters := governance.ParseListQuery(expression)
	if called, known := r.Kinds.KindByWord(kind); known {
		kind = called.Name
	}
	_, q, _, err := r.BuildQuery(ctx, "api.writtenList", &site.RecordSelection{
		Kind: []string{kind}, View: "all", Filter: append(filters, more...), Zone: localizer.Location.String(),
	})
	if err != nil {
		return nil, q, err
	}
	q.Order, q.Limit = query.OrderCreated, maxFailingShown
	return r.Tables.For(kind), q, nil
}

// queryAllIDs returns all records that match a list expression and the additional filters.
func queryAllIDs(
	ctx context.Context, r *site.ReadContext, expression string, localizer site.Localizer, more ...string,
) ([]record.ID, error) {
	table, q, err := listQuery(ctx, r, expression, localizer, more...)
	if err != nil {
		return nil, err
	}
	return site.AllIDs(table, q)
}

// queryFirstPage returns the first maxFailingShown records that match a list expression, and the total.
func queryFirstPage(
	ctx context.Context, r *site.ReadContext, expression string, localizer site.Localizer,
) (first []site.RecordSummary, all int, err error) {
	table, q, err := listQuery(ctx, r, expression, localizer)
	if err != nil {
		return nil, 0, err
	}
	page, err := table.List(q)
	if err != nil {
		return nil, 0, err
	}
	for _, row := range page.Rows {
		first = append(first, r.RecordSummary(row.ID))
	}
	return first, page.Total, nil
}

// evaluateIndicator runs the automated control test (indicator) with a key, and caches the result for the request. If the evaluation fails,
// the result is red and gives the reason. An unknown key is unrated.
func evaluateIndicator(ctx context.Context, r *site.ReadContext, key string, localizer site.Localizer) ControlResult {
	if result, known := evaluationCacheOf(r).indicators[key]; known {
		return result
	}
	at := slices.Index(governance.IndicatorKeys(), key)
	if at < 0 {
		return ControlResult{Label: key, Light: governance.Unrated}
	}
	indicator := governance.Indicators()[at]
	result, err := computeIndicator(ctx, r, indicator, localizer)
	if err != nil {
		result = ControlResult{Light: governance.Red, Text: localizer.Text(fault.MessageOf(err))}
	}
	if result.Label = localizer.Term(indicator.Label); result.Light == governance.Unrated && result.Unknown == 0 {
		result.Text = localizer.Text(i18n.T("governance.noData", "no data yet"))
	}
	evaluationCacheOf(r).indicators[key] = result
	return result
}

// computeIndicator evaluates an indicator without the cache: against a metric's target, by the age of the last backup, or by counting
// the failing records of its population. An empty population of findings is green once an audit has been completed.
func computeIndicator(
	ctx context.Context, r *site.ReadContext, indicator governance.Indicator, localizer site.Localizer,
) (result ControlResult, err error) {
	switch {
	case indicator.Metric != "":
		report, err := reportingservice.ComputeReport(
			ctx, r, indicator.Metric, reportingservice.ReportParams{Period: reportingservice.TrendPeriod}, reportingservice.DrillDown{},
			localizer,
		)
		g := reportingservice.Gauge{Report: &report, Target: strconv.Itoa(indicator.Target) + " %"}
		if report.Total != nil {
			g.Reached = new(*report.Total >= float64(indicator.Target))
		}
		return gaugeResult(&g, localizer), err
	case indicator.Population == "":
		return backupResult(ctx, r, localizer), nil
	}
	var found indicatorTally
	if indicator.Failing != "" {
		found, err = tallyByFilter(ctx, r, indicator, localizer)
	} else {
		found, err = tallyByInspection(ctx, r, indicator, localizer)
	}
	if kind, _ := governance.ParseListQuery(indicator.Population); kind == governance.KindFinding && found.all == 0 &&
		hasCompletedAudit(r) {
		return ControlResult{
			Light: governance.Green, Text: localizer.Text(i18n.T("governance.noOpenFindings", "no open findings after a completed audit")),
		}, err
	}
	return tallyResult(r, found, localizer), err
}

// indicatorTally counts the records that an indicator covers, and lists those that fail or have no data.
type indicatorTally struct {
	all              int
	failing, unknown []record.ID
}

// tallyByFilter evaluates an automated control test (an indicator) by running its list queries. It returns how many records the test
// covers, which of them fail, and which lack the data to be judged.
func tallyByFilter(
	ctx context.Context, r *site.ReadContext, indicator governance.Indicator, localizer site.Localizer,
) (found indicatorTally, err error) {
	population, err := queryAllIDs(ctx, r, indicator.Population, localizer)
	if err == nil && len(population) > 0 {
		found.failing, err = queryAllIDs(ctx, r, indicator.Failing, localizer)
	}
	if err == nil && indicator.Expected != "" {
		hasData := make(map[record.ID]bool, len(population))
		for _, id := range population {
			hasData[id] = true
		}
		var classes []string
		for _, class := range asset.WithSubclasses(assetconfig.Classes(r.Config.Published().Configuration()), indicator.Class) {
			classes = append(classes, asset.FieldClass+":"+class)
		}
		found.unknown, err = queryAllIDs(ctx, r, indicator.Expected, localizer, classes...)
		found.unknown = slices.DeleteFunc(found.unknown, func(id record.ID) bool { return hasData[id] })
	}
	found.all = len(population) + len(found.unknown)
	return found, err
}

// tallyResult converts a tally to a rated result that lists the first records that fail or have no data.
func tallyResult(r *site.ReadContext, found indicatorTally, localizer site.Localizer) ControlResult {
	failing, unknown := len(found.failing), len(found.unknown)
	result := ControlResult{
		Light: governance.LightWithUnknown(failing, unknown, found.all), Unknown: unknown,
		Text: localizer.Text(i18n.T(
			"governance.passing", "{{.passing}} of {{.total}} passed", "passing", found.all-failing-unknown, "total", found.all,
		)),
	}
	if unknown > 0 && unknown == found.all {
		// "0 of 2 passed" would read as a failure.
		result.Text = localizer.Text(i18n.N(
			"governance.noDataForAny", unknown, "no data for {{.count}} record", "no data for {{.count}} records",
		))
	} else if unknown > 0 {
		result.Text += ", " + localizer.Text(i18n.T("governance.withoutData", "no data for {{.records}}", "records", unknown))
	}
	for _, id := range slices.Concat(found.failing, found.unknown)[:min(failing+unknown, maxFailingShown)] {
		result.Records = append(result.Records, r.RecordSummary(id))
	}
	return result
}

// hasCompletedAudit reports whether an audit was completed. Until then, having no findings proves nothing.
func hasCompletedAudit(r *site.ReadContext) bool {
	return len(r.Tables.For(governance.KindAudit).Matching(map[string][]string{trait.FieldStatus: {governance.Closed}})) > 0
}

// emptyListResult runs a control's list query, which must match nothing. The result is red if it fails or has matches, whose first page it
// includes, and otherwise green. It is unrated if no record of that kind exists at all, because an empty list is then no evidence; the
// exception is a list of findings after a completed audit.
func emptyListResult(ctx context.Context, r *site.ReadContext, list string, localizer site.Localizer) ControlResult {
	first, count, err := queryFirstPage(ctx, r, list, localizer)
	if err != nil {
		return ControlResult{Label: list, Light: governance.Red, Text: localizer.Text(fault.MessageOf(err))}
	}
	result := ControlResult{
		Label: describeListQuery(r, list, localizer), Light: governance.Red, Records: first,
		Text: localizer.Text(i18n.N("governance.exceptionsFound", count, "{{.count}} exception found", "{{.count}} exceptions found")),
	}
	if count > 0 {
		return result
	}
	kind, _ := governance.ParseListQuery(list)
	_, recorded, err := queryFirstPage(ctx, r, kind, localizer)
	called, known := r.Kinds.KindByWord(kind)
	if err == nil && recorded > 0 || known && called.Name == governance.KindFinding && hasCompletedAudit(r) {
		result.Light = governance.Green
	} else {
		result.Light, result.Text = governance.Unrated, localizer.Text(i18n.T("governance.noData", "no data yet"))
	}
	return result
}

// describeListQuery words a valid list query with the labels of its record type, fields and choices.
func describeListQuery(r *site.ReadContext, list string, localizer site.Localizer) string {
	word, filters := governance.ParseListQuery(list)
	kind, known := r.Kinds.KindByWord(word)
	if !known {
		return list
	}
	for i, filter := range filters {
		name, value, _ := strings.Cut(filter, ":")
		if field, found := kind.Field(name); found {
			name, value = localizer.Term(field.Label), localizer.Term(cmp.Or(r.Label(kind.Name, name, value), value))
		}
		filters[i] = name + ": " + value
	}
	return withDetail(localizer.Term(kind.PluralLabel()), strings.Join(filters, ", "))
}

// gaugeResult rates a metric's target: green if it is reached, red if it is missed or misconfigured, and unrated without data.
func gaugeResult(g *reportingservice.Gauge, localizer site.Localizer) ControlResult {
	if g.Mistake != "" {
		return ControlResult{Label: g.Figure, Light: governance.Red, Text: g.Mistake}
	}
	result := ControlResult{
		Label: g.Report.Subject, Light: governance.Unrated,
		Text: site.JoinNonEmpty(
			" · ", withDetail(g.Report.Text, g.Report.Basis),
			localizer.Labelled(i18n.T("governance.target", "Target"), cmp.Or(g.Target, "–")), g.Report.Period,
		),
	}
	result.Text = site.JoinNonEmpty(" · ", append([]string{result.Text}, g.Report.Notes...)...)
	if g.Missed() {
		result.Light = governance.Red
	} else if g.Reached != nil {
		result.Light = governance.Green
	}
	return result
}

// backupResult rates the newest backup that a node announced: red if there is none or it is older than seven days, and otherwise green.
// Nodes announce only backups that passed a trial restore.
func backupResult(ctx context.Context, r *site.ReadContext, localizer site.Localizer) ControlResult {
	var last clock.Stamp
	for _, cluster := range r.Cache.Find(clusterrecovery.Cluster, nil) {
		rows, err := r.Store.History(ctx, cluster.ID)
		if err != nil {
			return ControlResult{Light: governance.Red, Text: localizer.Text(fault.MessageOf(err))}
		}
		for _, row := range rows {
			if row.Field == clusterrecovery.FieldCovered {
				last = max(last, row.At)
			}
		}
	}
	switch {
	case last == 0:
		return ControlResult{Light: governance.Red, Text: localizer.Text(i18n.T("governance.noBackup", "no node has made a backup"))}
	case last.Time().Before(r.AsOf.AddDate(0, 0, -7)):
		return ControlResult{Light: governance.Red, Text: localizer.Date(last.Time())}
	}
	return ControlResult{Light: governance.Green, Text: localizer.Date(last.Time())}
}
