package api

import (
	"cmp"
	"context"
	"slices"
	"strconv"

	"holdfast/backend/continuity"
	"holdfast/backend/core/clock"
	"holdfast/backend/core/fault"
	"holdfast/backend/governance"
	"holdfast/backend/query"
	"holdfast/backend/record"
)

// Proof is one part of the evidence for a control.
type Proof struct {
	Label   string           `json:"label"`
	Light   governance.Light `json:"light" enum:"none,green,amber,red"`
	Text    string           `json:"text"`
	Records []LinkedView     `json:"records,omitempty" doc:"the first 20 that fail, or the evidence that counts"`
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
	if proof.Label = reader.say(indicator.Label); proof.Light == governance.Unlit {
		proof.Text = reader.say("nothing to judge yet")
	}
	r.proofs[key] = proof
	return proof
}

func (r *reading) prove(ctx context.Context, indicator governance.Indicator, reader speech) (proof Proof, err error) {
	var failing, all int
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
	case indicator.Failing != "":
		if _, all, err = r.firstWritten(ctx, indicator.Of, reader); err == nil && all > 0 {
			proof.Records, failing, err = r.firstWritten(ctx, indicator.Failing, reader)
		}
	default:
		var ids []record.ID
		if ids, err = r.allWritten(ctx, indicator.Of, reader); len(ids) == 0 {
			break
		}
		all = len(ids)
		ids, err = r.refuting(ctx, indicator.Key, ids, reader)
		failing = len(ids)
		for _, id := range ids[:min(failing, failingShown)] {
			proof.Records = append(proof.Records, r.linked(id))
		}
	}
	proof.Light, proof.Text = governance.LightOf(failing, all), reader.sayf("true of %d of %d", all-failing, all)
	return proof, err
}

func (g *Gauge) proof(reader speech) Proof {
	if g.Mistake != "" {
		return Proof{Label: g.Figure, Light: governance.Red, Text: g.Mistake}
	}
	proof := Proof{Label: g.Report.Label, Light: governance.Unlit, Text: joinFilled(" · ", g.Report.Text, reader.fact("Target", cmp.Or(g.Target, "–")), g.Report.Period)}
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
	for _, cluster := range r.shelf.All(continuity.Cluster, nil) {
		rows, err := r.Store.History(ctx, cluster.ID)
		if err != nil {
			return Proof{Light: governance.Red, Text: fault.SentenceOf(err)}
		}
		for _, row := range rows {
			if row.Field == continuity.FieldCovered {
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
