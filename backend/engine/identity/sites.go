package identity

import (
	"slices"

	"holdfast/backend/engine/record"
)

// FieldSuccessorSite refers to the site that takes over the work of a closed one. Setting it closes a site, and clearing it reopens it.
const FieldSuccessorSite = "successor_site"

// SyncsSite reports whether a device, which may be nil, is assigned the records of a site. A node has all sites, and every device has the
// organisation's records, for which code is empty.
func SyncsSite(device *record.State, code string) bool {
	return device != nil && (code == "" || device.Text(FieldRole) == RoleNode || slices.Contains(SitesOf(device), code))
}

// IsClosedSite reports whether a site, which may be nil, is closed or archived.
func IsClosedSite(site *record.State) bool {
	return site != nil && (site.Archived || site.Ref(FieldSuccessorSite) != record.ID{})
}

// Fields of a site that direct its work.
const (
	FieldDefaultTeam   = "default_team"
	FieldHours         = "hours"          // the key of a calendar
	FieldHolidayRegion = "holiday_region" // an ISO 3166 code, such as FR or DE-BY
	FieldLocalContacts = "local_contacts"
	FieldAccessNotes   = "access_notes"
	FieldPastHours     = "past_hours"    // each choice of calendar, region and time zone, from the time of its entry
	FieldHolidayYears  = "holiday_years" // the dates of a region's holidays, one entry for each year
)

// FieldForSites limits a record of the whole organisation, such as an outage or a service, to some sites. Empty means all.
const FieldForSites = "for_sites"

// ForSites returns the definition of FieldForSites.
func ForSites(label string) record.Definition {
	return record.Definition{
		Name: FieldForSites, Label: label, Rule: record.RuleSet, Type: record.TypeRef, Target: Site, Filter: true, Appended: true,
	}
}

func siteFields() []record.Definition {
	register := record.RuleRegister
	fields := []record.Definition{
		{Name: FieldTitle, Label: "Name", Rule: register, Type: record.TypeText, Required: true, Searchable: true},
		{Name: FieldCode, Label: "Code", Rule: record.RuleUnique, Type: record.TypeText, Searchable: true},
		{Name: FieldAddress, Label: "Address", Rule: record.RuleText, Type: record.TypeMarkdown, Searchable: true},
		{Name: FieldZone, Label: "Time zone", Rule: register, Type: record.TypeText},
	}
	for _, field := range []record.Definition{
		{Name: FieldSuccessorSite, Label: "Successor site", Rule: register, Type: record.TypeRef, Target: Site},
		{Name: FieldDefaultTeam, Label: "Default team", Rule: register, Type: record.TypeRef, Target: Team},
		{Name: FieldHours, Label: "Business calendar", Rule: register, Type: record.TypeChoice},
		{Name: FieldHolidayRegion, Label: "Public holidays", Rule: register, Type: record.TypeText},
		LanguageField(),
		{Name: FieldLocalContacts, Label: "Local contacts", Rule: record.RuleSet, Type: record.TypeRef, Target: Person},
		{Name: FieldAccessNotes, Label: "Access notes", Rule: record.RuleText, Type: record.TypeMarkdown, Searchable: true},
		{Name: FieldPastHours, Label: "Past business hours", Rule: record.RuleList, Type: record.TypeEntry, Hidden: true},
		{Name: FieldHolidayYears, Label: "Holiday dates", Rule: record.RuleList, Type: record.TypeEntry, Hidden: true},
	} {
		fields = append(fields, field.AsAppended())
	}
	return fields
}
