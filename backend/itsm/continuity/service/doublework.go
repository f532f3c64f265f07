package service

import (
	"cmp"
	"slices"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/desk/doublework"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/continuity/major"
	"holdfast/backend/itsm/ticket"
)

// DoubleDeclarations finds two ongoing major incidents whose tickets concern the same service or asset.
func DoubleDeclarations() doublework.Rule {
	return doublework.Rule{
		Name: "major_incident", Kinds: []string{major.Kind}, DependsOn: []string{ticket.Incident, asset.Asset},
		Candidates: func(_ string, q *query.Request) {
			q.Filters[trait.FieldStatus] = []string{major.Candidate, major.Active}
		},
		Claims: outageClaims, Describe: describeDeclarations,
	}
}

func outageClaims(records *desk.RecordCache, state *record.State) (claims []doublework.Claim) {
	d, incident := records.Desk(), records.Get(state.Ref(major.FieldIncident))
	if incident != nil {
		incident = cmp.Or(records.Get(d.MergedInto(incident)), incident)
	}
	if !major.IsOngoing(state) || !d.IsActive(state) || incident == nil || d.IsWorkedOnElsewhere(records.Reader(), incident) {
		return nil
	}
	affected := []record.ID{incident.Ref(trait.FieldService)}
	for _, linked := range slices.Concat(records.Linked(asset.Asset, incident), records.Linked(asset.Asset, state)) {
		affected = append(affected, linked.ID)
	}
	for _, id := range affected {
		if id != (record.ID{}) {
			claims = append(claims, doublework.Claim{Origin: state.Created, Resource: id.String(), Related: incident.ID})
		}
	}
	return claims
}

func describeDeclarations(records *desk.RecordCache, claims []doublework.Claim, people i18n.Text) i18n.Text {
	if containsRecord(Declarations(records, records.Get(claims[0].Record)), records.Get(claims[1].Record)) {
		return i18n.Text{} // the major incidents of one outage share their timeline and status
	}
	return i18n.T(
		"continuity.doubleDeclaration",
		"Two major incidents were declared for the same service or asset, by {{.people}}. If they are one outage, merge their tickets.",
		"people", people,
	)
}
