package itsm

import (
	"slices"
	"strings"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// meanings lists the references that are not duties, each as "kind.field", or with "*" for either part. The most exact one counts.
var meanings = []struct {
	meaning record.Meaning
	fields  string
}{
	// A risk needs an owner, although its acceptance depends on who that is.
	{record.Duty, "risk.owner"},
	// These let somebody sign in, vote, read restricted records or use credentials, and each has its own way of being changed.
	{record.Binding, `*.restricted_to *.deciders device.* script_token.acts_as *.portal_directory channel.* discovery_range.*`},
	// These record a merge or an attestation.
	{record.Binding, "*.merged_into *.converted_from *.split_from soa.soa_approved_by"},
	// These are protected facts that not even an administrator changes for somebody else.
	{record.Binding, "*.of_control *.of_audit privacy_request.privacy_subject"},
	// Nobody joins a team or a customer, or gets equipment, access or subscriptions, because somebody else has left.
	{record.Statement, `person.team team.members customer.members asset.user licence.users licence.devices supply.users supply.devices
		access.* person.status_services policy.must_read *.watchers *.mentioned`},
	// A webhook would receive the successor's restricted records, and a report would count the successor's work.
	{record.Statement, "webhook.hook_teams report.service report.customer report.team"},
	// These say what happened, or who a record is about.
	{record.Statement, `*.caller *.links asset.lent_by asset.seen_in asset.supplier receipt.* visit.from_stock alert.alert_origin
		alert.silenced_by *.of_incident problem.duplicate_of release.fixes measurement.* budget.* expense.*
		risk.chosen_alternative inspection.inspected_asset outage.for_sites major_incident.for_sites`},
	// A part stays with its whole.
	{record.Statement, `task.task_for task.task_after visit.visit_for *.of_plan *.of_rota *.of_risk
		privacy_task.privacy_request *.maintenance_plan`},
}

// setMeanings gives every reference of the kinds its meaning.
func setMeanings(kinds record.Catalogue) {
	listed := map[string]int{}
	for at, entry := range meanings {
		for _, name := range strings.Fields(entry.fields) {
			listed[name] = at
		}
	}
	for k := range kinds {
		kind := &kinds[k]
		kind.Fields = slices.Clone(kind.Fields)
		for f := range kind.Fields {
			if field := &kind.Fields[f]; field.IsReference() {
				field.Meaning = meaningOf(kind, field, listed)
			}
		}
	}
}

// meaningOf returns the meaning of a reference. listed holds the positions in meanings.
func meaningOf(kind *record.Kind, field *record.Definition, listed map[string]int) record.Meaning {
	switch {
	case kind.Has(trait.Internal):
		return record.Binding
	case field.Type == record.TypeLink && kind.Has(trait.HasDependencies):
		return record.Duty // what ran on a server runs on its replacement
	}
	for _, name := range []string{kind.Name + "." + field.Name, "*." + field.Name, kind.Name + ".*"} {
		if at, found := listed[name]; found {
			return meanings[at].meaning
		}
	}
	if field.Judged {
		return record.Statement // approvers decide on exactly this value
	}
	return field.Meaning
}
