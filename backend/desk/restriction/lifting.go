package restriction

import (
	"cmp"
	"slices"

	"github.com/google/uuid"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/service/automation"
)

// actionReportLifted is the action of the system edit that tells a team that a record is no longer restricted to it.
const actionReportLifted = "report_lifted"

// reportLifted returns the system edit that tells a team of a record which is leaving its space, unless that only follows the record it
// belongs to. It is stored on the team, whose members may lose access to the record. Everybody can read a team, so it names neither
// the record's title nor its new team.
func reportLifted(d *desk.Desk, r record.Reader, state *record.State, history []record.Change) ([]record.Draft, error) {
	cause := state.Origin(record.FieldRestrictedTo)
	isInherited := func(row record.Change) bool {
		return row.Edit == cause.Edit && row.Action == desk.ActionInheritRestriction
	}
	kind, known := d.Kinds().Kind(state.Kind)
	if !known || !state.Space.IsRestricted() || slices.ContainsFunc(history, isInherited) {
		return nil, nil
	}
	team, err := r.Committed(state.Space.Team())
	if team == nil || team.Archived {
		return nil, err
	}
	name, by := cmp.Or(state.Text(trait.FieldNumber), d.Locale().Term(kind.Label)), authorOrRule(d, state, cause)
	text := i18n.T("desk.restrictionLifted", "{{.record}}: {{.by}} lifted the restriction to your team.", "record", name, "by", by)
	if state.Destination().IsRestricted() {
		text = i18n.T("desk.restrictionMoved", "{{.record}}: {{.by}} moved the restriction to another team.", "record", name, "by", by)
	}
	entry := []record.Mutation{{
		Op: record.OpAppend, Record: team.ID, Field: identity.FieldLiftedRestrictions,
		Item:  uuid.NewSHA1(state.ID, []byte(actionReportLifted+cause.Edit.String())),
		Value: record.Named(map[string]record.Value{trait.ItemText: record.Text(d.Locale().Text(text))}),
	}}
	if desk.HasAllEntries(team, entry) {
		return nil, nil
	}
	return []record.Draft{desk.SystemDraft(team.Space, actionReportLifted, entry)}, nil
}

// authorOrRule names the person or the automation rule that made an edit of a record.
func authorOrRule(d *desk.Desk, state *record.State, edit record.Origin) i18n.Text {
	for _, item := range state.Fields[automation.Field].Items {
		if run := automation.DecodeRun(item.ID, item.Value); item.Edit == edit.Edit && run.Completes != (record.ID{}) {
			return i18n.T("desk.namedRule", "The rule “{{.rule}}”", "rule", cmp.Or(run.Label, run.Rule))
		}
	}
	return i18n.Verbatim(cmp.Or(d.NameOf(edit.Author), "Holdfast"))
}
