package successiontest

import (
	"slices"
	"strings"
)

// The model is what a user expects after reading "Archive a record and choose a successor" in the manual. It uses nothing of the product,
// so that a wrong meaning there fails the test.

// fate is what becomes of a reference when its target is retired.
type fate string

const (
	passes       fate = "passes to a successor"
	followsMerge fate = "stays, except in a merge"
	stays        fate = "stays"
)

// fates names every reference by its field, or as "kind.field" where a kind differs from the others. There is no default.
var fates = map[fate][]string{
	passes: {
		// Open work and ownership.
		`assignee team owner deputy superior team_lead manager implementer chair technician held_by role_deputy contacts customer_contacts
		major_lead major_technical major_communication major_scribe must_read_teams default_team local_contacts`,
		// What the work is for, and where things are kept or ordered from.
		`service services agenda_services customer location work_location supplier alert_asset of_asset bia_asset maintenance_plan.assets
		controls policies soa_risks excludes`,
		// Dependencies and hierarchies.
		`depends_on service.links asset.links parent parent_location successor_site bia_needs restores lead_role step_role step_after
		step_contacts includes if_decision called_by`,
		// On-call schedules.
		`rota.members rota_cover.person called_last`,
		// Connections, default restrictions, and the sites at which something runs.
		`for_site check_site applies_at maintained_site restrict_tickets_to service.for_sites`,
	},
	followsMerge: {
		// Requesters and watchers.
		`caller watchers mentioned status_services must_read`,
		// Costs, and what was bought from whom.
		`budget.service expense.service asset.supplier contract.supplier`,
		// Filters in reports.
		`report.service report.customer report.team`,
		// Where something failed.
		`outage.for_sites major_incident.for_sites`,
		// Values under approval.
		`request.service change.services change.assets release.services release.changes risk.controls chosen_alternative`,
		// Membership, equipment and access.
		`person.team team.members customer.members user users devices access_holder of_right hook_teams`,
		// What has happened.
		`links lent_by seen_in receipt.person from_stock alert_origin silenced_by duplicate_of fixes measurement.service access_reviews
		of_incident inspected_asset`,
		// The whole of which a record is a part.
		`task_for task_after visit_for of_plan of_rota of_risk maintenance_plan`,
	},
	stays: {
		// Devices, tokens and signing in.
		`device.person device.people admitted_by acts_as portal_directory scan_node scan_laptops modem_device emergency_senders
		former_senders`,
		// Attestations, and the person whose data is handed out or erased.
		`soa_approved_by of_control of_audit privacy_subject`,
	},
}

// customField is a field of the type person that the test adds to incidents. Such a field names somebody who has a part in the work.
const customField = "own_sponsor"

// fateOf returns "" for a reference that the model does not know.
func fateOf(kind, field string) fate {
	if field == customField {
		return passes
	}
	for _, name := range []string{kind + "." + field, field} {
		for f, groups := range fates {
			if slices.Contains(strings.Fields(strings.Join(groups, " ")), name) {
				return f
			}
		}
	}
	return ""
}

// returnsToQueue reports whether open records lose a reference that nobody takes over.
func returnsToQueue(kind, field string) bool {
	queued := []string{"incident", "request", "problem", "task", "privacy_task", "inspection", "handover"}
	return slices.Contains(queued, kind) && (field == "assignee" || field == "team")
}

// expected returns whether a reference points at the "old" record in the end, at the "new" one, or at none.
func expected(kind, field string, isFinished bool, w way) string {
	switch f := fateOf(kind, field); {
	case f == stays:
		return "old"
	case w.merges:
		return "new"
	case isFinished || f == followsMerge:
		return "old"
	case w.hasSuccessor:
		return "new"
	case returnsToQueue(kind, field):
		return ""
	}
	return "old"
}
