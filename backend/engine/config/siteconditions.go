package config

import (
	"slices"
	"strings"

	"holdfast/backend/core/feature"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/identity"
	"holdfast/backend/service/automation"
	"holdfast/backend/service/sla"
)

// SiteConditions is needed to publish a file that is limited to sites, which a node of 0.4 would reject.
var SiteConditions = feature.Feature{Since: "0.5.0", Refusal: i18n.T(
	"config.siteConditionsOff",
	"Rules, SLA policies, freezes and forms cannot name sites until all sync nodes run version 0.5. Upgrade the nodes first.",
)}

// SitesField describes the list of sites to which a file is limited.
func SitesField(description string) Field {
	return Optional("sites", List(description, Text("a site's code or name")))
}

// SitesNamedIn returns the sites to which a file of this configuration is limited. If there are any, publishing it needs SiteConditions.
func (c *Configuration) SitesNamedIn(file string) (names []string) {
	if slices.ContainsFunc(c.Recurring, func(r automation.Recurring) bool { return r.File == file }) ||
		strings.HasPrefix(file, "dashboards/") {
		return nil // 0.4 knows these
	}
	for _, name := range c.NamedRecords() {
		if name.File == file && name.Kind == identity.Site {
			names = append(names, name.Name)
		}
	}
	return names
}

// UnknownSite returns the problem of a file that names a site which does not exist.
func UnknownSite(file, name string) Problem {
	return fileProblem(file, i18n.T("config.unknownSite", "There is no site “{{.name}}”. Correct its code or name.", "name", name))
}

// OfficeCalendar is the key of the starter's business hours.
const OfficeCalendar = "office"

// markStandardHours marks the SLA targets that count in the organisation's usual business hours, which a site may replace with its own.
// Those are the calendar OfficeCalendar, and that of a default policy unless it never closes.
func (l *Loader) markStandardHours() {
	standard := []*sla.Calendar{l.config.Calendars[OfficeCalendar]}
	for _, policy := range l.config.SLA {
		if policy.Default && !policy.Calendar.IsAlwaysOpen() {
			standard = append(standard, policy.Calendar)
		}
	}
	for _, policy := range l.config.SLA {
		for i := range policy.TargetSets {
			targets := &policy.TargetSets[i]
			targets.HasStandardHours = targets.Calendar != nil && slices.Contains(standard, targets.Calendar)
		}
	}
}

// checkSiteSLAs reports a policy for sites that is also the default, and two policies for one kind at one site.
func (l *Loader) checkSiteSLAs() {
	first := map[[2]string]string{}
	for _, p := range l.config.SLA {
		if p.Default && len(p.Sites) > 0 {
			l.problems = append(l.problems, fileProblem(p.File, i18n.T(
				"config.defaultSLAWithSites", "A policy that names sites is the default there already. Turn off “default”.",
			)))
		}
		for _, site := range p.Sites {
			key := [2]string{p.Kind, strings.ToLower(site)}
			if other, twice := first[key]; twice && other != p.Key {
				l.problems = append(l.problems, fileProblem(p.File, i18n.T(
					"config.duplicateSiteSLA", "The site {{.site}} already has the SLA policy “{{.other}}”. Remove it from one of the two.",
					"site", site, "other", other,
				)))
			}
			first[key] = p.Key
		}
	}
}
