package service

import (
	"cmp"
	"context"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	continuityservice "holdfast/backend/itsm/continuity/service"
	"holdfast/backend/itsm/governance"
	"holdfast/backend/itsm/governance/governanceconfig"
	reportingservice "holdfast/backend/itsm/reporting/service"
	"holdfast/backend/site"
)

// ControlView says whether a control is effective.
type ControlView struct {
	Record   site.RecordSummary   `json:"record"`
	Light    governance.Light     `json:"light" enum:"none,green,amber,red" doc:"the worst of its results"`
	LastHeld time.Time            `json:"lastHeld,omitzero"`
	Owner    string               `json:"owner"`
	Level    string               `json:"level"`
	Aim      string               `json:"aim"`
	Proofs   []ControlResult      `json:"proofs"`
	Evidence []site.RecordSummary `json:"evidence,omitempty" doc:"for a single control: all evidence, oldest first"`
	Findings map[string]i18n.Text `json:"findings,omitempty" doc:"by the id of a drill among the evidence: what it failed to demonstrate"`
	Serves   []string             `json:"serves,omitempty" doc:"for a single control: the requirements that it covers"`
}

// ControlList lists controls, worst first.
type ControlList struct {
	Controls []ControlView `json:"controls"`
}

type controlsInput struct {
	site.LocaleParams
	Of string `query:"of" doc:"a record's id: only the controls that it refers to"`
}

// evaluationCache caches the indicators and controls that one request has evaluated.
type evaluationCache struct {
	indicators map[string]ControlResult // by indicator
	controls   map[record.ID]ControlView
}

// evaluationCacheOf returns the request's cache of evaluated controls and indicators, and creates it on first use.
func evaluationCacheOf(r *site.ReadContext) evaluationCache {
	return site.Memo(r, func() evaluationCache {
		return evaluationCache{indicators: map[string]ControlResult{}, controls: map[record.ID]ControlView{}}
	})
}

// lastTest returns a control's latest manual test, rated as of now from its evidence records.
func lastTest(r *site.ReadContext, control *record.State, localizer site.Localizer) governance.Test {
	return governance.LastTest(
		control, r.Cache.Referring(governance.KindEvidence, governance.FieldControl, control.ID), r.AsOf.In(localizer.Location),
	)
}

// evaluateControl rates a control by the worst of its automated tests and its last manual test. The result is cached for the request.
func evaluateControl(ctx context.Context, r *site.ReadContext, state *record.State, localizer site.Localizer) ControlView {
	if view, known := evaluationCacheOf(r).controls[state.ID]; known {
		return view
	}
	test := lastTest(r, state, localizer)
	view := ControlView{
		Record: r.RecordSummary(state.ID), Owner: r.Desk.NameOf(state.Ref(trait.FieldOwner)),
		Level: state.Text(governance.FieldMaturity), Aim: state.Text(governance.FieldTargetMaturity),
		Proofs: automatedTests(ctx, r, state, localizer),
	}
	if test.Light != governance.Unrated {
		view.Proofs = append(view.Proofs, manualTestResult(r, test, localizer))
	}
	var lights []governance.Light
	for _, result := range view.Proofs {
		lights = append(lights, result.Light)
	}
	view.Light = governance.Worst(lights)
	view.LastHeld = governance.LastEffective(state, view.Light, test, r.AsOf)
	evaluationCacheOf(r).controls[state.ID] = view
	return view
}

// automatedTests evaluates a control's indicator, metric target and must-be-empty list, where it has them.
func automatedTests(ctx context.Context, r *site.ReadContext, control *record.State, localizer site.Localizer) []ControlResult {
	proofs := []ControlResult{}
	if key := control.Text(governance.FieldIndicator); key != "" {
		proofs = append(proofs, evaluateIndicator(ctx, r, key, localizer))
	}
	if g := reportingservice.ComputeGauge(ctx, r, control, reportingservice.ReportParamsOf(control), localizer); g.Figure != "" {
		proofs = append(proofs, gaugeResult(&g, localizer))
	}
	if list := control.Text(governance.FieldEmptyList); list != "" {
		proofs = append(proofs, emptyListResult(ctx, r, list, localizer))
	}
	return proofs
}

// manualTestResult describes a control's last manual test as never done, not passed, expired or still valid.
func manualTestResult(r *site.ReadContext, test governance.Test, localizer site.Localizer) ControlResult {
	result := ControlResult{
		Label: localizer.Text(i18n.T("governance.lastTest", "Last test")), Light: test.Light,
		Text: localizer.Text(i18n.T("governance.neverTested", "never tested")),
	}
	if test.Evidence == nil {
		return result
	}
	result.Records, result.Text = []site.RecordSummary{r.RecordSummary(test.Evidence.ID)},
		localizer.Text(i18n.T("governance.testValidUntil", "valid until {{.date}}", "date", localizer.Date(test.Until)))
	result.manualTest = &result.Records[0]
	if test.Evidence.Text(governance.FieldResult) != governance.Passed {
		result.Text = localizer.Text(i18n.T("governance.testFailed", "not passed"))
	} else if test.Light == governance.Red {
		result.Text = localizer.Text(i18n.T("governance.testExpired", "expired after {{.date}}", "date", localizer.Date(test.Until)))
	}
	return result
}

// linkedControls returns the controls that a record refers to, except archived ones.
func linkedControls(r *site.ReadContext, state *record.State) []*record.State {
	return linkedRecords(r, state, governance.FieldControls)
}

// linkedRecords returns the records that a field refers to, except archived ones and those that the reader may not see.
func linkedRecords(r *site.ReadContext, state *record.State, field string) (linked []*record.State) {
	for _, id := range state.Refs(field) {
		if other := r.Cache.Get(id); other != nil && !other.Archived && !other.IsPlaceholder() {
			linked = append(linked, other)
		}
	}
	return linked
}

// ListControls evaluates all controls, or those that the record in.Of refers to, and returns them worst first.
func ListControls(ctx context.Context, r *site.ReadContext, in *controlsInput, localizer site.Localizer) (ControlList, error) {
	list, controls := ControlList{[]ControlView{}}, r.Cache.Find(governance.KindControl, nil)
	if in.Of != "" {
		of, err := r.FindAny(ctx, in.Of)
		if err != nil {
			return list, err
		}
		controls = linkedControls(r, of)
	}
	for _, light := range governance.WorstFirst() {
		for _, control := range controls {
			if view := evaluateControl(ctx, r, control, localizer); view.Light == light {
				list.Controls = append(list.Controls, view)
			}
		}
	}
	return list, nil
}

// ControlStatusUpdates returns an unsaved update of the recorded result, Passed or Failed, for each existing control that has become
// effective or ceased to be so. An unrated control counts as not effective.
func ControlStatusUpdates(ctx context.Context, v *site.Services) (updates []desk.Creation, err error) {
	r := v.NewReadContext()
	for _, state := range r.Cache.Find(governance.KindControl, nil) {
		if wasJustImported(state.Origin(governance.FieldRecordedResult), v.Now()) {
			continue
		}
		effective := evaluateControl(ctx, r, state, site.Localizer{Location: r.Zone()}).Light.IsEffective()
		if effective != (state.Text(governance.FieldRecordedResult) == governance.Passed) {
			result := map[bool]string{true: governance.Passed, false: governance.Failed}[effective]
			updates = append(updates, desk.Creation{
				ID: state.ID, Kind: state.Kind, Fields: map[string]record.Value{governance.FieldRecordedResult: record.Text(result)},
			})
		}
	}
	return updates, cmp.Or(ctx.Err(), r.Cache.Err())
}

// evidenceOf returns a control's evidence records, oldest first. For a control that checks the exercises of continuity plans, the
// completed drills precede them.
func evidenceOf(r *site.ReadContext, control *record.State) []*record.State {
	evidence := r.Cache.Referring(governance.KindEvidence, governance.FieldControl, control.ID)
	if control.Text(governance.FieldIndicator) == "plans_exercised" {
		return append(continuityservice.CompletedDrills(r.Cache), evidence...)
	}
	return evidence
}

// GetControl evaluates a control and adds its evidence and the framework requirements that it covers.
func GetControl(ctx context.Context, r *site.ReadContext, state *record.State, localizer site.Localizer) (ControlView, error) {
	view := evaluateControl(ctx, r, state, localizer)
	evidence := evidenceOf(r, state)
	view.Evidence, view.Findings = r.RecordSummaries(evidence), map[string]i18n.Text{}
	for _, item := range evidence {
		if finding := continuityservice.DrillFinding(r.Cache, item); !finding.IsZero() {
			view.Findings[item.ID.String()] = finding
		}
	}
	frameworks, err := governanceconfig.Frameworks(r.Config.Published().Configuration())
	for _, written := range governance.References(state) {
		view.Serves = append(view.Serves, describeRequirement(frameworks, written, localizer))
	}
	return view, err
}
