package service

import (
	"cmp"
	"context"
	"slices"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/governance"
	"holdfast/backend/site"
)

// SoA is the Statement of Applicability of ISO/IEC 27001.
type SoA struct {
	Framework  string                `json:"framework"`
	Credit     string                `json:"credit" doc:"the source of the numbers and titles"`
	Status     string                `json:"status" enum:"incomplete,unapproved,edited,approved" doc:"edited: since it was approved"`
	StatusText string                `json:"statusText"`
	Record     SoARecord             `json:"record" doc:"the scope, version, owner and approval"`
	Summary    governance.SoASummary `json:"summary"`
	Entries    []SoAEntry            `json:"entries"`
}

// SoARecord holds the editable fields of the statement or of an entry.
type SoARecord struct {
	ID     string           `json:"id"`
	Exists bool             `json:"exists" doc:"false until the first edit"`
	Fields []site.FieldView `json:"fields"`

	state *record.State
}

// SoAEntry is what the statement says about one control of Annex A.
type SoAEntry struct {
	Number             string               `json:"number"`
	Title              string               `json:"title"`
	Theme              string               `json:"theme"`
	Applicability      string               `json:"applicability" enum:"applicable,not_applicable,undecided"`
	Status             string               `json:"status" doc:"the implementation status; empty unless the control is applicable"`
	ApplicabilityLabel string               `json:"applicabilityLabel"`
	StatusLabel        string               `json:"statusLabel"`
	Justification      string               `json:"justification"`
	Complete           bool                 `json:"complete"`
	Outdated           bool                 `json:"outdated" doc:"it was excluded, but still has its reason for inclusion"`
	Conflict           bool                 `json:"conflict" doc:"a field has an unresolved sync conflict"`
	Controls           []ControlView        `json:"controls" doc:"those that cover the requirement, and those that the entry links"`
	Risks              []site.RecordSummary `json:"risks" doc:"those that the entry links, and those that its controls treat"`
	Evidence           []SoAEvidence        `json:"evidence"`
	Record             SoARecord            `json:"record"`
}

// SoAEvidence is the result of a check or test, a policy or an attached file.
type SoAEvidence struct {
	Text   string              `json:"text"`
	Record *site.RecordSummary `json:"record,omitempty"`
}

// GetSoA returns the statement with an entry for every requirement, including those on which nobody has decided.
func GetSoA(ctx context.Context, r *site.ReadContext, _ *site.LocaleParams, localizer site.Localizer) (SoA, error) {
	framework, _, err := findFramework(r, governance.SoAFramework)
	if err != nil {
		return SoA{}, err
	}
	view := SoA{
		Framework: framework.Label, Credit: localizer.Text(framework.Credit()),
		Record: soaRecord(r, governance.KindSoA, governance.SoATitle),
	}
	covering := coveringControls(r, framework)
	for _, requirement := range framework.Entries {
		entry := soaEntry(ctx, r, requirement, covering[requirement.Number], localizer)
		view.Entries = append(view.Entries, entry)
		view.Summary.Add(entry.Record.state)
	}
	status, text := soaStatus(&view)
	view.Status, view.StatusText = status, localizer.Text(text)
	return view, nil
}

// soaStatus says whether the statement is approved, or else why it is still a draft.
func soaStatus(view *SoA) (key string, text i18n.Text) {
	statement := view.Record.state
	isEdited := func(entry SoAEntry) bool { return governance.IsEditedSinceApproval(statement, entry.Record.state) }
	switch open := view.Summary.Total - view.Summary.Complete; {
	case open > 0:
		return "incomplete", i18n.N(
			"soa.incomplete", open, "Draft: {{.count}} entry is incomplete", "Draft: {{.count}} entries are incomplete",
		)
	case !desk.HasText(statement.Shown(governance.FieldScope)):
		return "incomplete", i18n.T("soa.withoutScope", "Draft: the scope is missing")
	case governance.HasSoAConflict(statement):
		return "incomplete", i18n.T("soa.conflicted", "Draft: the scope or approval has a sync conflict")
	case statement.Time(governance.FieldApprovedOn).IsZero() || statement.Ref(governance.FieldApprovedBy) == (record.ID{}):
		return "unapproved", i18n.T("soa.unapproved", "Draft: not approved yet")
	case governance.IsEditedSinceApproval(statement, statement) || slices.ContainsFunc(view.Entries, isEdited):
		return "edited", i18n.T("soa.edited", "Draft: edited since its approval")
	}
	return "approved", i18n.T("soa.approved", "Approved")
}

// soaRecord returns a record of the statement, with empty fields if nobody has edited it yet.
func soaRecord(r *site.ReadContext, kind, title string) SoARecord {
	id := governance.SoARecordID(kind, title)
	stored := r.Cache.Get(id)
	state := cmp.Or(stored, &record.State{ID: id, Kind: kind, Space: record.Organisation})
	fields := slices.DeleteFunc(r.RecordView(state).Fields, func(field site.FieldView) bool {
		return field.Rule == string(record.RuleList) || field.Type == string(record.TypeLink)
	})
	return SoARecord{ID: id.String(), Exists: stored != nil, Fields: fields, state: state}
}

// soaEntry returns the entry of a requirement with its controls, risks and evidence.
func soaEntry(
	ctx context.Context, r *site.ReadContext, requirement governance.Requirement, controls []*record.State, localizer site.Localizer,
) SoAEntry {
	stored := soaRecord(r, governance.KindSoAEntry, requirement.Number)
	state := stored.state
	coverage := buildRequirementCoverage(ctx, r, requirement, controls, localizer)
	risks := linkedRecords(r, state, governance.FieldRisks)
	for _, control := range controls {
		risks = appendMissing(risks, r.Cache.Referring(governance.KindRisk, governance.FieldControls, control.ID))
	}
	entry := SoAEntry{
		Number: requirement.Number, Title: coverage.Title, Applicability: cmp.Or(state.Text(governance.FieldApplicability), "undecided"),
		Justification: state.Text(governance.FieldJustification), Complete: governance.IsSoAEntryComplete(state),
		Outdated: governance.IsJustificationOutdated(state),
		Conflict: governance.HasSoAConflict(state), Controls: coverage.Controls, Risks: r.RecordSummaries(risks),
		Evidence: []SoAEvidence{}, Record: stored, Theme: localizer.Text(governance.ThemeOf(requirement.Number)),
		ApplicabilityLabel: cmp.Or(fieldText(r, state, governance.FieldApplicability, localizer), localizer.Text(undecidedLabel)),
	}
	if entry.Applicability == governance.Included {
		entry.Status = state.Text(governance.FieldImplementation)
		entry.StatusLabel = cmp.Or(fieldText(r, state, governance.FieldImplementation, localizer), localizer.Text(notStatedLabel))
	}
	if entry.Applicability != governance.Excluded {
		entry.Evidence = append(entry.Evidence, testEvidence(&coverage, localizer)...)
	}
	for _, policy := range r.RecordSummaries(linkedRecords(r, state, governance.FieldPolicies)) {
		entry.Evidence = append(entry.Evidence, SoAEvidence{Text: recordName(policy), Record: &policy})
	}
	for _, file := range attachment.Of(state) {
		entry.Evidence = append(entry.Evidence, SoAEvidence{Text: file.Name, Record: new(r.RecordSummary(state.ID))})
	}
	return entry
}

// testEvidence describes the results of a requirement's automated check and of its controls' tests, each once.
func testEvidence(coverage *RequirementCoverage, localizer site.Localizer) (evidence []SoAEvidence) {
	var results []ControlResult
	if coverage.Proof != nil {
		results = append(results, *coverage.Proof)
	}
	for _, control := range coverage.Controls {
		results = append(results, control.Proofs...)
	}
	for _, result := range results {
		var item SoAEvidence
		if result.manualTest != nil {
			item.Record, result.Label = result.manualTest, result.manualTest.Title
		}
		item.Text = withRating(result.Label+": "+result.Text, result.Light, localizer)
		if !slices.Contains(evidence, item) {
			evidence = append(evidence, item)
		}
	}
	return evidence
}

// appendMissing appends those of more that are not among states yet.
func appendMissing(states, more []*record.State) []*record.State {
	for _, state := range more {
		if !slices.ContainsFunc(states, func(other *record.State) bool { return other.ID == state.ID }) {
			states = append(states, state)
		}
	}
	return states
}
