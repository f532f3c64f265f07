package service

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/google/uuid"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/link"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/format/markdown"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/maintenance"
	"holdfast/backend/itsm/ticket"
)

const (
	actionConclude = "conclude_inspection"
	actionReport   = "report_failed_item"
	incidentTag    = "inspection"
)

// incidentID is the same for everybody who finds an item of an inspection to fail.
func incidentID(inspection record.ID, item string) record.ID {
	return uuid.NewSHA1(inspection, []byte("incident for "+item))
}

func needsFollowUp(state *record.State) bool {
	if state.Kind != maintenance.KindInspection {
		return false
	}
	return len(conclusion(state)) > 0 || len(unreported(state)) > 0
}

// conclusion returns the mutations that make an inspection agree with its results. Its time and meter reading are those of the newest
// report, whichever has arrived first.
func conclusion(state *record.State) (mutations []record.Mutation) {
	recorded := maintenance.ResultsOf(state)
	if len(recorded) == 0 || state.Archived {
		return nil
	}
	var results []maintenance.InspectionResult
	for _, result := range recorded {
		results = append(results, result.InspectionResult)
	}
	newest := recorded[len(recorded)-1]
	status, values := outcome(results, newest.When())
	current := state.Text(trait.FieldStatus)
	if current == maintenance.Cancelled {
		values[trait.FieldCancelReason] = nil
	}
	if current != status && current != maintenance.Failed { // an erased result still counts
		return []record.Mutation{transition(state, status, values)}
	}
	for _, field := range slices.Sorted(maps.Keys(values)) {
		if newest.Edit != recorded[0].Edit && !state.Shown(field).Equal(values[field]) {
			mutations = append(mutations, state.SetMutation(field, values[field]))
		}
	}
	return mutations
}

func isConclusionObsolete(c *desk.ProposalContext) (bool, error) {
	if first := &c.Edit.Mutations[0]; exists(c.State) && first.Op == record.OpTransition {
		return c.State.Text(trait.FieldStatus) != first.From, nil
	}
	return !exists(c.State) || isOvertaken(c), nil
}

// unreported returns one result for each failed item that has no incident yet. Imported results have had theirs.
func unreported(state *record.State) (failed []maintenance.RecordedResult) {
	reported := state.Texts(maintenance.FieldReported)
	for _, result := range maintenance.ResultsOf(state) {
		if result.Failed && result.On == 0 && !slices.Contains(reported, result.Key) {
			failed, reported = append(failed, result), append(reported, result.Key)
		}
	}
	return failed
}

// followUp concludes an inspection whose results have arrived late, and opens an incident for each failed item.
func followUp(c *desk.JobContext) (drafts []record.Draft, err error) {
	if c.State.Kind != maintenance.KindInspection {
		return nil, nil
	}
	if mutations := conclusion(c.State); len(mutations) > 0 {
		drafts = append(drafts, desk.SystemDraft(c.State.Space, actionConclude, mutations))
	}
	records := c.Desk.RecordsFrom(c.Reader)
	for _, result := range unreported(c.State) {
		if records.Get(incidentID(c.State.ID, result.Key)) != nil {
			continue
		}
		draft, _, err := c.Desk.CreationDraft(desk.Actor{Site: c.State.Space.Site()}, incidentFor(records, c.State, &result))
		if err != nil {
			return nil, err
		}
		drafts = append(drafts, desk.SystemDraft(c.State.Space, actionReport, append(draft.Mutations, record.Mutation{
			Op: record.OpAdd, Record: c.State.ID, Field: maintenance.FieldReported, Value: record.Text(result.Key),
		})))
	}
	return drafts, records.Err()
}

// incidentFor describes the incident of a failed item. It goes to the asset's team, or else to the inspection's.
func incidentFor(records *desk.RecordCache, inspection *record.State, result *maintenance.RecordedResult) desk.Creation {
	locale := records.Desk().Locale()
	of := cmp.Or(records.Get(inspection.Ref(maintenance.FieldAsset)), &record.State{})
	links := []record.Value{record.Link{As: link.RelatesTo, To: inspection.ID}.Value()}
	if of.ID != (record.ID{}) {
		links = append(links, record.Link{As: link.Affects, To: of.ID}.Value())
	}
	title := i18n.T(
		"maintenance.incidentTitle", "Inspection failed: {{.item}} ({{.asset}})",
		"item", i18n.Term(result.Label), "asset", cmp.Or(of.Text(asset.FieldName), inspection.Text(trait.FieldTitle)),
	)
	description := []string{
		inspection.Text(trait.FieldNumber) + " " + inspection.Text(trait.FieldTitle),
		describe(locale, &result.InspectionResult), result.Note,
	}
	return desk.Creation{
		ID: incidentID(inspection.ID, result.Key), Kind: ticket.Incident,
		Fields: map[string]record.Value{
			trait.FieldTitle:       record.Text(locale.Text(title)),
			trait.FieldDescription: record.Text(markdown.Escape(strings.TrimSpace(strings.Join(description, "\n\n")))),
			trait.FieldCaller:      record.Ref(result.Author), ticket.FieldLocation: of.Shown(asset.FieldLocation),
			trait.FieldTeam:          record.Ref(cmp.Or(of.Ref(trait.FieldTeam), inspection.Ref(trait.FieldTeam))),
			record.FieldRestrictedTo: record.Ref(cmp.Or(inspection.RestrictedTo(), of.RestrictedTo())),
		},
		Elements: map[string][]record.Value{trait.FieldTags: {record.Text(incidentTag)}, record.FieldLinks: links},
	}
}

// describe states a result, with the limits of a reading, but without its note.
func describe(locale i18n.Locale, result *maintenance.InspectionResult) string {
	term := func(label string) string { return locale.Text(i18n.Term(label)) }
	amount := func(number string) string { return strings.TrimSpace(number + " " + result.Unit) }
	parts := []string{term(result.Label) + ":"}
	if result.Type != maintenance.Check {
		parts = append(parts, amount(result.Value))
	}
	var facts []string
	if result.Min != "" {
		facts = append(facts, term("Lower limit")+" "+amount(result.Min))
	}
	if result.Max != "" {
		facts = append(facts, term("Upper limit")+" "+amount(result.Max))
	}
	if len(facts) > 0 {
		parts = append(parts, "("+strings.Join(facts, ", ")+")")
	}
	if result.Failed {
		parts = append(parts, term("Failed"))
	} else if result.Value != "" && (result.Type == maintenance.Check || len(facts) > 0) {
		parts = append(parts, term("Passed"))
	}
	return strings.TrimSpace(strings.Join(parts, " "))
}
