package service

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/google/uuid"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/desk/lineage"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/link"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/format/markdown"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/maintenance"
	"holdfast/backend/itsm/ticket"
)

const (
	actionReport       = "report_failed_item"
	actionAddFinding   = "add_finding"
	actionMarkReported = "mark_finding_reported"
	incidentTag        = "inspection"
	// successionMax limits how many merges are followed from an incident.
	successionMax = 100
)

// finding is a failed result of an inspection.
type finding struct {
	maintenance.RecordedResult
	inspection *record.State
	entry      record.ID
}

func findingOf(inspection *record.State, result *maintenance.RecordedResult) finding {
	entries := inspection.Fields[maintenance.FieldResults].Items
	at := slices.IndexFunc(entries, func(entry record.Item) bool {
		return entry.Origin == result.Origin && entry.Value.AsNamed()["key"].AsText() == result.Key
	})
	return finding{*result, inspection, entries[at].ID}
}

// mark returns the mutation that records a finding's incident in FieldReported, as the entry, the incident and the item's key.
func (f *finding) mark(incident record.ID) record.Mutation {
	return record.Mutation{
		Op: record.OpAdd, Record: f.inspection.ID, Field: maintenance.FieldReported,
		Value: record.Text(f.entry.String() + " " + incident.String() + " " + f.Key),
	}
}

func (f *finding) markDraft(incident record.ID) record.Draft {
	return desk.SystemDraft(f.inspection.Space, actionMarkReported, []record.Mutation{f.mark(incident)})
}

// reportedTo returns the incidents of an inspection's findings for one item, by their entry.
func reportedTo(inspection *record.State, item string) map[record.ID]record.ID {
	incidents := map[record.ID]record.ID{}
	for _, mark := range inspection.Texts(maintenance.FieldReported) {
		if parts := strings.SplitN(mark, " ", 3); len(parts) == 3 && parts[2] == item {
			entry, _ := uuid.Parse(parts[0])
			incidents[entry], _ = uuid.Parse(parts[1])
		}
	}
	return incidents
}

// incidentID is the id of the first incident that an item of an inspection opens, on any leader.
func incidentID(inspection record.ID, item string) record.ID {
	return uuid.NewSHA1(inspection, []byte("incident for "+item))
}

// incidentOf returns the incident that a failed result has, or else the one that its item would open.
func incidentOf(inspection *record.State, result *maintenance.RecordedResult) record.ID {
	return cmp.Or(reportedTo(inspection, result.Key)[findingOf(inspection, result).entry], incidentID(inspection.ID, result.Key))
}

// unreported returns the findings that have no incident yet. Imported results have had theirs.
func unreported(state *record.State) (findings []finding) {
	for _, result := range maintenance.ResultsOf(state) {
		if !result.Failed || result.On != 0 {
			continue
		}
		if f := findingOf(state, &result); reportedTo(state, f.Key)[f.entry] == (record.ID{}) {
			findings = append(findings, f)
		}
	}
	return findings
}

// reportFindings reports the oldest waiting finding of each item among all inspections of one asset and plan. That queues its inspection
// again, so findings that arrive together take turns and share an incident.
func reportFindings(c *desk.JobContext) (drafts []record.Draft, err error) {
	records := c.Desk.RecordsFrom(c.Reader)
	series := append(slices.DeleteFunc(records.Find(maintenance.KindInspection, map[string][]string{
		maintenance.FieldAsset: {c.State.Ref(maintenance.FieldAsset).String()},
		maintenance.FieldPlan:  {c.State.Ref(maintenance.FieldPlan).String()},
	}), func(other *record.State) bool { return other.ID == c.State.ID || other.IsInTransit() }), c.State)
	var waiting []finding
	for _, inspection := range series {
		waiting = append(waiting, unreported(inspection)...)
	}
	slices.SortStableFunc(waiting, func(a, b finding) int {
		return cmp.Or(cmp.Compare(a.When(), b.When()), cmp.Compare(a.Position, b.Position), slices.Compare(a.entry[:], b.entry[:]))
	})
	hadTurn := map[string]bool{}
	for _, f := range waiting {
		if hadTurn[f.Key] {
			continue
		}
		hadTurn[f.Key] = true
		if incident := f.existingIncident(c, records, series); incident != nil {
			drafts = append(drafts, f.addTo(c.Desk.Locale(), incident)...)
			continue
		}
		creation := f.newIncident(records)
		if incident := records.Get(creation.ID); incident != nil {
			if exists(incident) { // a placeholder has only its number, and is on its way to a restricted space
				drafts = append(drafts, f.markDraft(incident.ID))
			}
			continue
		}
		draft, _, err := c.Desk.CreationDraft(desk.Actor{Site: f.inspection.Space.Site()}, creation)
		if err != nil {
			return nil, err
		}
		drafts = append(drafts, desk.SystemDraft(f.inspection.Space, actionReport, append(draft.Mutations, f.mark(creation.ID))))
	}
	return drafts, records.Err()
}

// existingIncident returns the ticket that a finding belongs to, or nil: an open one of the same item, or else the one of its own
// inspection. It must not have readers whom the inspection or the asset excludes.
func (f *finding) existingIncident(c *desk.JobContext, records *desk.RecordCache, series []*record.State) (own *record.State) {
	of := cmp.Or(records.Get(f.inspection.Ref(maintenance.FieldAsset)), f.inspection)
	for _, inspection := range series {
		for _, id := range slices.SortedFunc(maps.Values(reportedTo(inspection, f.Key)), compareIDs) {
			switch incident := workedOnAs(c, records, id); {
			case !exists(incident) || incident.Archived:
			case !desk.KeepsRestriction(f.inspection, incident) || !desk.KeepsRestriction(of, incident):
			case c.Desk.IsActive(incident):
				return incident
			case inspection.ID == f.inspection.ID:
				own = incident
			}
		}
	}
	return own
}

func compareIDs(a, b record.ID) int { return slices.Compare(a[:], b[:]) }

// workedOnAs follows an incident through conversions, moves and merges.
func workedOnAs(c *desk.JobContext, records *desk.RecordCache, id record.ID) (state *record.State) {
	for n := 0; n < successionMax && id != (record.ID{}); n++ {
		if state = records.Get(id); state == nil {
			return nil
		}
		moved, err := lineage.Follow(c.Reader, lineage.Current(c.Reader, state, lineage.Conversion), lineage.Move)
		records.Fail(err)
		state = lineage.Current(c.Reader, moved, lineage.Conversion)
		id = c.Desk.MergedIntoBy(c.Reader, state)
	}
	return state
}

// addTo returns the edits that add a finding to an incident as a note. They are two, because the records may be in different spaces.
func (f *finding) addTo(locale i18n.Locale, incident *record.State) []record.Draft {
	text := locale.Text(i18n.T("maintenance.furtherFinding", "This item was reported as failed again.")) + "\n\n" + f.text(locale)
	note := desk.SystemNote(incident.ID, lineage.CopiedEntryID(incident.ID, f.entry), markdown.Escape(text))
	relation := record.Link{As: link.RelatesTo, To: f.inspection.ID}
	if !slices.Contains(record.LinksOf(incident), relation) {
		note = append(note, record.Mutation{Op: record.OpAdd, Record: incident.ID, Field: record.FieldLinks, Value: relation.Value()})
	}
	return []record.Draft{desk.SystemDraft(incident.Space, actionAddFinding, note), f.markDraft(incident.ID)}
}

func isFindingAdded(c *desk.ProposalContext) (bool, error) {
	return exists(c.State) && desk.HasAllEntries(c.State, c.Edit.Mutations[:1]), nil
}

// isFindingReported reports whether an edit's incident exists, or its finding has got another one since the job read it. An edit may
// hold only the incident or only the mark, because they can be in different spaces.
func isFindingReported(c *desk.ProposalContext) (bool, error) {
	if c.Edit.Mutations[0].Op == record.OpCreate && exists(c.State) {
		return true, nil
	}
	at := slices.IndexFunc(c.Edit.Mutations, func(m record.Mutation) bool { return m.Field == maintenance.FieldReported })
	if at < 0 {
		return false, nil
	}
	mark := &c.Edit.Mutations[at]
	entry, _, _ := strings.Cut(mark.Value.AsText(), " ")
	inspection, err := c.Reader.Committed(mark.Record)
	return exists(inspection) && slices.ContainsFunc(inspection.Texts(maintenance.FieldReported), func(other string) bool {
		return strings.HasPrefix(other, entry+" ")
	}), err
}

// text describes a finding. It refers to the photos, because a copy would not follow the inspection's restriction or their erasure.
func (f *finding) text(locale i18n.Locale) string {
	number := f.inspection.Text(trait.FieldNumber)
	paragraphs := []string{number + " " + f.inspection.Text(trait.FieldTitle), describe(locale, &f.InspectionResult)}
	if f.Note != "" {
		paragraphs = append(paragraphs, f.Note)
	}
	if len(attachment.Of(f.inspection)) > 0 {
		paragraphs = append(paragraphs, locale.Text(
			i18n.T("maintenance.seePhotos", "The photos are attached to the inspection {{.number}}.", "number", number),
		))
	}
	return strings.TrimSpace(strings.Join(paragraphs, "\n\n"))
}

// newIncident describes the incident that a finding opens. It goes to the asset's team, or else to the inspection's.
func (f *finding) newIncident(records *desk.RecordCache) desk.Creation {
	locale, inspection := records.Desk().Locale(), f.inspection
	of := cmp.Or(records.Get(inspection.Ref(maintenance.FieldAsset)), &record.State{})
	links := []record.Value{record.Link{As: link.RelatesTo, To: inspection.ID}.Value()}
	if of.ID != (record.ID{}) {
		links = append(links, record.Link{As: link.Affects, To: of.ID}.Value())
	}
	title := i18n.T(
		"maintenance.incidentTitle", "Inspection failed: {{.item}} ({{.asset}})",
		"item", i18n.Term(f.Label), "asset", cmp.Or(of.Text(asset.FieldName), inspection.Text(trait.FieldTitle)),
	)
	id := incidentID(inspection.ID, f.Key)
	// The first is archived, or has readers who may not see this finding. Without a mark, it was committed after the inspection was read.
	if len(reportedTo(inspection, f.Key)) > 0 && exists(records.Get(id)) {
		id = uuid.NewSHA1(id, f.entry[:])
	}
	return desk.Creation{
		ID: id, Kind: ticket.Incident,
		Fields: map[string]record.Value{
			trait.FieldTitle:       record.Text(locale.Text(title)),
			trait.FieldDescription: record.Text(markdown.Escape(f.text(locale))),
			trait.FieldCaller:      record.Ref(f.Author), ticket.FieldLocation: of.Shown(asset.FieldLocation),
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
		parts = append(parts, term("Not passed"))
	} else if result.Value != "" && (result.Type == maintenance.Check || len(facts) > 0) {
		parts = append(parts, term("Passed"))
	}
	return strings.TrimSpace(strings.Join(parts, " "))
}
