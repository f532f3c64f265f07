package httpapi

import (
	"cmp"
	"context"
	"slices"
	"strconv"

	"holdfast/app/api"
	"holdfast/backend/core/clock"
	"holdfast/backend/core/fault"
	"holdfast/backend/engine/clusterrecovery"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/asset/assetconfig"
	"holdfast/backend/itsm/governance"
	reportingapi "holdfast/backend/itsm/reporting/httpapi"
)

// Proof is one part of the evidence for a control.
type Proof struct {
	Label   string           `json:"label"`
	Light   governance.Light `json:"light" enum:"none,green,amber,red"`
	Text    string           `json:"text"`
	Records []api.LinkedView `json:"records,omitempty" doc:"the first 20 that fail, then those without data, or the evidence that counts"`
	Unknown int              `json:"unknown" doc:"how many records had no data; they never count as passed"`
}

const failingShown = 20

// writtenList gives the list that a kind with its filters means. Days are those of the reader.
func writtenList(ctx context.Context, r *api.Reading, written string, reader api.Localizer, more ...string) (*query.Table, query.Request, error) {
	kind, filters := governance.ReadList(written)
	if called, known := r.Kinds.Called(kind); known {
		kind = called.Name
	}
	_, q, _, err := r.BuildQuery(ctx, "api.writtenList", &api.RecordsChoice{Kind: []string{kind}, View: "all", Filter: append(filters, more...), Zone: reader.Location.String()})
	if err != nil {
		return nil, q, err
	}
	q.Order, q.Limit = query.OrderCreated, failingShown
	return r.Tables.For(kind), q, nil
}

func allWritten(ctx context.Context, r *api.Reading, written string, reader api.Localizer, more ...string) ([]record.ID, error) {
	table, q, err := writtenList(ctx, r, written, reader, more...)
	if err != nil {
		return nil, err
	}
	return api.AllIDs(table, q)
}

func firstWritten(ctx context.Context, r *api.Reading, written string, reader api.Localizer) (first []api.LinkedView, all int, err error) {
	table, q, err := writtenList(ctx, r, written, reader)
	if err != nil {
		return nil, 0, err
	}
	page, err := table.List(q)
	if err != nil {
		return nil, 0, err
	}
	for _, row := range page.Rows {
		first = append(first, r.LinkedView(row.ID))
	}
	return first, page.Total, nil
}

// indicated judges an indicator, once for each answer. What cannot be judged is red and says why.
func indicated(ctx context.Context, r *api.Reading, key string, reader api.Localizer) Proof {
	if proof, known := verdictsOf(r).proofs[key]; known {
		return proof
	}
	at := slices.Index(governance.IndicatorKeys(), key)
	if at < 0 {
		return Proof{Label: key, Light: governance.Unlit}
	}
	indicator := governance.Indicators()[at]
	proof, err := prove(ctx, r, indicator, reader)
	if err != nil {
		proof = Proof{Light: governance.Red, Text: fault.SentenceOf(err)}
	}
	if proof.Label = reader.Translate(indicator.Label); proof.Light == governance.Unlit && proof.Unknown == 0 {
		proof.Text = reader.Translate("nothing to judge yet")
	}
	verdictsOf(r).proofs[key] = proof
	return proof
}

func prove(ctx context.Context, r *api.Reading, indicator governance.Indicator, reader api.Localizer) (proof Proof, err error) {
	switch {
	case indicator.Figure != "":
		report, err := reportingapi.ComputeReport(ctx, r, indicator.Figure, reportingapi.Asking{Period: reportingapi.TrendPeriod}, reportingapi.Tracing{}, reader)
		g := reportingapi.Gauge{Report: &report, Target: strconv.Itoa(indicator.Target) + " %"}
		if report.Total != nil {
			g.Reached = new(*report.Total >= float64(indicator.Target))
		}
		return gaugeProof(&g, reader), err
	case indicator.Of == "":
		return backupProof(ctx, r, reader), nil
	}
	var found findings
	if indicator.Failing != "" {
		found, err = listedFindings(ctx, r, indicator, reader)
	} else {
		found, err = inspectedFindings(ctx, r, indicator, reader)
	}
	if kind, _ := governance.ReadList(indicator.Of); kind == governance.KindFinding && found.all == 0 && audited(r) {
		return Proof{Light: governance.Green, Text: reader.Translate("no open findings after a completed audit")}, err
	}
	return proofOf(r, found, reader), err
}

// findings are the records that an indicator is about: how many there are, and those that do not pass.
type findings struct {
	all              int
	failing, unknown []record.ID
}

// listedFindings evaluates an indicator that list filters can decide.
func listedFindings(ctx context.Context, r *api.Reading, indicator governance.Indicator, reader api.Localizer) (found findings, err error) {
	judged, err := allWritten(ctx, r, indicator.Of, reader)
	if err == nil && len(judged) > 0 {
		found.failing, err = allWritten(ctx, r, indicator.Failing, reader)
	}
	if err == nil && indicator.Expected != "" {
		hasData := make(map[record.ID]bool, len(judged))
		for _, id := range judged {
			hasData[id] = true
		}
		var classes []string
		for _, class := range asset.Sorts(assetconfig.Classes(r.Config.Words().Configuration()), indicator.Class) {
			classes = append(classes, asset.FieldClass+":"+class)
		}
		found.unknown, err = allWritten(ctx, r, indicator.Expected, reader, classes...)
		found.unknown = slices.DeleteFunc(found.unknown, func(id record.ID) bool { return hasData[id] })
	}
	found.all = len(judged) + len(found.unknown)
	return found, err
}

func proofOf(r *api.Reading, found findings, reader api.Localizer) Proof {
	failing, unknown := len(found.failing), len(found.unknown)
	proof := Proof{
		Light: governance.LightWithUnknown(failing, unknown, found.all), Unknown: unknown,
		Text: reader.Translatef("true of %d of %d", found.all-failing-unknown, found.all),
	}
	if unknown > 0 {
		proof.Text += ", " + reader.Translatef("no data for %d", unknown)
	}
	for _, id := range slices.Concat(found.failing, found.unknown)[:min(failing+unknown, failingShown)] {
		proof.Records = append(proof.Records, r.LinkedView(id))
	}
	return proof
}

// audited reports whether an audit was completed. Until then, having no findings proves nothing.
func audited(r *api.Reading) bool {
	return len(r.Tables.For(governance.KindAudit).Having(map[string][]string{trait.FieldStatus: {governance.Closed}})) > 0
}

// emptyListProof judges a list that must be empty. Where no record of its kind exists at all, an empty list is no evidence.
func emptyListProof(ctx context.Context, r *api.Reading, list string, reader api.Localizer) Proof {
	first, count, err := firstWritten(ctx, r, list, reader)
	if err != nil {
		return Proof{Label: list, Light: governance.Red, Text: fault.SentenceOf(err)}
	}
	proof := Proof{Label: list, Light: governance.Red, Text: reader.Labelled("Count", strconv.Itoa(count)), Records: first}
	if count > 0 {
		return proof
	}
	kind, _ := governance.ReadList(list)
	_, recorded, err := firstWritten(ctx, r, kind, reader)
	called, known := r.Kinds.Called(kind)
	if err == nil && recorded > 0 || known && called.Name == governance.KindFinding && audited(r) {
		proof.Light = governance.Green
	} else {
		proof.Light, proof.Text = governance.Unlit, reader.Translate("nothing to judge yet")
	}
	return proof
}

func gaugeProof(g *reportingapi.Gauge, reader api.Localizer) Proof {
	if g.Mistake != "" {
		return Proof{Label: g.Figure, Light: governance.Red, Text: g.Mistake}
	}
	proof := Proof{Label: g.Report.Label, Light: governance.Unlit, Text: api.JoinNonEmpty(" · ", g.Report.Text, reader.Labelled("Target", cmp.Or(g.Target, "–")), g.Report.Period)}
	proof.Text = api.JoinNonEmpty(" · ", append([]string{proof.Text}, g.Report.Notes...)...)
	if g.Missed() {
		proof.Light = governance.Red
	} else if g.Reached != nil {
		proof.Light = governance.Green
	}
	return proof
}

// backupProof goes by what nodes announce, which they do only of a backup that they have restored on trial.
func backupProof(ctx context.Context, r *api.Reading, reader api.Localizer) Proof {
	var last clock.Stamp
	for _, cluster := range r.Shelf.All(clusterrecovery.Cluster, nil) {
		rows, err := r.Store.History(ctx, cluster.ID)
		if err != nil {
			return Proof{Light: governance.Red, Text: fault.SentenceOf(err)}
		}
		for _, row := range rows {
			if row.Field == clusterrecovery.FieldCovered {
				last = max(last, row.At)
			}
		}
	}
	switch {
	case last == 0:
		return Proof{Light: governance.Red, Text: reader.Translate("no node has made one")}
	case last.Time().Before(r.AsOf.AddDate(0, 0, -7)):
		return Proof{Light: governance.Red, Text: reader.Date(last.Time())}
	}
	return Proof{Light: governance.Green, Text: reader.Date(last.Time())}
}
