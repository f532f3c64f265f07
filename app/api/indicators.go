package api

import (
	"cmp"
	"context"
	"slices"
	"strconv"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/fault"
	"holdfast/backend/engine/clusterrecovery"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/governance"
)

// Proof is one part of the evidence for a control.
type Proof struct {
	Label   string           `json:"label"`
	Light   governance.Light `json:"light" enum:"none,green,amber,red"`
	Text    string           `json:"text"`
	Records []LinkedView     `json:"records,omitempty" doc:"the first 20 that fail, then those without data, or the evidence that counts"`
	Unknown int              `json:"unknown" doc:"how many records had no data; they never count as passed"`
}

const failingShown = 20

// writtenList gives the list that a kind with its filters means. Days are those of the reader.
func (r *reading) writtenList(ctx context.Context, written string, reader speech, more ...string) (*query.Table, query.Request, error) {
	kind, filters := governance.ReadList(written)
	if called, known := r.Kinds.Called(kind); known {
		kind = called.Name
	}
	_, q, _, err := r.chosen(ctx, "api.writtenList", &RecordsChoice{Kind: []string{kind}, View: "all", Filter: append(filters, more...), Zone: reader.zone.String()})
	if err != nil {
		return nil, q, err
	}
	q.Order, q.Limit = query.OrderCreated, failingShown
	return r.Tables.For(kind), q, nil
}

func (r *reading) allWritten(ctx context.Context, written string, reader speech, more ...string) ([]record.ID, error) {
	table, q, err := r.writtenList(ctx, written, reader, more...)
	if err != nil {
		return nil, err
	}
	return allOf(table, q)
}

func (r *reading) firstWritten(ctx context.Context, written string, reader speech) (first []LinkedView, all int, err error) {
	table, q, err := r.writtenList(ctx, written, reader)
	if err != nil {
		return nil, 0, err
	}
	page, err := table.List(q)
	if err != nil {
		return nil, 0, err
	}
	for _, row := range page.Rows {
		first = append(first, r.linked(row.ID))
	}
	return first, page.Total, nil
}

// indicated judges an indicator, once for each answer. What cannot be judged is red and says why.
func (r *reading) indicated(ctx context.Context, key string, reader speech) Proof {
	if proof, known := r.proofs[key]; known {
		return proof
	}
	at := slices.Index(governance.IndicatorKeys(), key)
	if at < 0 {
		return Proof{Label: key, Light: governance.Unlit}
	}
	indicator := governance.Indicators()[at]
	proof, err := r.prove(ctx, indicator, reader)
	if err != nil {
		proof = Proof{Light: governance.Red, Text: fault.SentenceOf(err)}
	}
	if proof.Label = reader.say(indicator.Label); proof.Light == governance.Unlit && proof.Unknown == 0 {
		proof.Text = reader.say("nothing to judge yet")
	}
	r.proofs[key] = proof
	return proof
}

func (r *reading) prove(ctx context.Context, indicator governance.Indicator, reader speech) (proof Proof, err error) {
	switch {
	case indicator.Figure != "":
		report, err := r.reckon(ctx, indicator.Figure, Asking{Period: trendPeriod}, Tracing{}, reader)
		g := Gauge{Report: &report, Target: strconv.Itoa(indicator.Target) + " %"}
		if report.Total != nil {
			g.Reached = new(*report.Total >= float64(indicator.Target))
		}
		return g.proof(reader), err
	case indicator.Of == "":
		return r.backupProof(ctx, reader), nil
	}
	var found findings
	if indicator.Failing != "" {
		found, err = r.listedFindings(ctx, indicator, reader)
	} else {
		found, err = r.inspectedFindings(ctx, indicator, reader)
	}
	if kind, _ := governance.ReadList(indicator.Of); kind == governance.KindFinding && found.all == 0 && r.audited() {
		return Proof{Light: governance.Green, Text: reader.say("no open findings after a completed audit")}, err
	}
	return r.proofOf(found, reader), err
}

// findings are the records that an indicator is about: how many there are, and those that do not pass.
type findings struct {
	all              int
	failing, unknown []record.ID
}

// listedFindings evaluates an indicator that list filters can decide.
func (r *reading) listedFindings(ctx context.Context, indicator governance.Indicator, reader speech) (found findings, err error) {
	judged, err := r.allWritten(ctx, indicator.Of, reader)
	if err == nil && len(judged) > 0 {
		found.failing, err = r.allWritten(ctx, indicator.Failing, reader)
	}
	if err == nil && indicator.Expected != "" {
		hasData := make(map[record.ID]bool, len(judged))
		for _, id := range judged {
			hasData[id] = true
		}
		var classes []string
		for _, class := range r.Config.Words().Subclasses(indicator.Class) {
			classes = append(classes, asset.FieldClass+":"+class)
		}
		found.unknown, err = r.allWritten(ctx, indicator.Expected, reader, classes...)
		found.unknown = slices.DeleteFunc(found.unknown, func(id record.ID) bool { return hasData[id] })
	}
	found.all = len(judged) + len(found.unknown)
	return found, err
}

func (r *reading) proofOf(found findings, reader speech) Proof {
	failing, unknown := len(found.failing), len(found.unknown)
	proof := Proof{
		Light: governance.LightWithUnknown(failing, unknown, found.all), Unknown: unknown,
		Text: reader.sayf("true of %d of %d", found.all-failing-unknown, found.all),
	}
	if unknown > 0 {
		proof.Text += ", " + reader.sayf("no data for %d", unknown)
	}
	for _, id := range slices.Concat(found.failing, found.unknown)[:min(failing+unknown, failingShown)] {
		proof.Records = append(proof.Records, r.linked(id))
	}
	return proof
}

// audited reports whether an audit was completed. Until then, having no findings proves nothing.
func (r *reading) audited() bool {
	return len(r.Tables.For(governance.KindAudit).Having(map[string][]string{trait.FieldStatus: {governance.Closed}})) > 0
}

// emptyListProof judges a list that must be empty. Where no record of its kind exists at all, an empty list is no evidence.
func (r *reading) emptyListProof(ctx context.Context, list string, reader speech) Proof {
	first, count, err := r.firstWritten(ctx, list, reader)
	if err != nil {
		return Proof{Label: list, Light: governance.Red, Text: fault.SentenceOf(err)}
	}
	proof := Proof{Label: list, Light: governance.Red, Text: reader.fact("Count", strconv.Itoa(count)), Records: first}
	if count > 0 {
		return proof
	}
	kind, _ := governance.ReadList(list)
	_, recorded, err := r.firstWritten(ctx, kind, reader)
	called, known := r.Kinds.Called(kind)
	if err == nil && recorded > 0 || known && called.Name == governance.KindFinding && r.audited() {
		proof.Light = governance.Green
	} else {
		proof.Light, proof.Text = governance.Unlit, reader.say("nothing to judge yet")
	}
	return proof
}

func (g *Gauge) proof(reader speech) Proof {
	if g.Mistake != "" {
		return Proof{Label: g.Figure, Light: governance.Red, Text: g.Mistake}
	}
	proof := Proof{Label: g.Report.Label, Light: governance.Unlit, Text: joinFilled(" · ", g.Report.Text, reader.fact("Target", cmp.Or(g.Target, "–")), g.Report.Period)}
	proof.Text = joinFilled(" · ", append([]string{proof.Text}, g.Report.Notes...)...)
	if g.missed() {
		proof.Light = governance.Red
	} else if g.Reached != nil {
		proof.Light = governance.Green
	}
	return proof
}

// backupProof goes by what nodes announce, which they do only of a backup that they have restored on trial.
func (r *reading) backupProof(ctx context.Context, reader speech) Proof {
	var last clock.Stamp
	for _, cluster := range r.shelf.All(clusterrecovery.Cluster, nil) {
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
		return Proof{Light: governance.Red, Text: reader.say("no node has made one")}
	case last.Time().Before(r.now.AddDate(0, 0, -7)):
		return Proof{Light: governance.Red, Text: reader.day(last.Time())}
	}
	return Proof{Light: governance.Green, Text: reader.day(last.Time())}
}
