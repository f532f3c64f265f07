package service

import (
	"maps"
	"net/url"
	"slices"
	"strings"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/format/markdown"
	"holdfast/backend/itsm/monitoring/alert"
)

const (
	maxListedAlerts = 10
	maxLinkBytes    = 4000
	maxDetailsBytes = 4000
)

// alertDescription returns the Markdown that describes a signal: its text, its links, a list of its labels, and any advice.
func alertDescription(s *alert.Signal, locale i18n.Locale) string {
	text := s.Text
	if s.IsPlainText {
		text = markdown.Escape(text)
	}
	var links []string
	for _, link := range s.Links {
		address, err := url.Parse(link.Address)
		isWebPage := err == nil && address.Host != "" && (address.Scheme == "http" || address.Scheme == "https")
		if isWebPage && len(link.Address) <= maxLinkBytes {
			address.User = nil // everybody at the site can read the alert
			links = append(links, markdown.Link(locale.Text(link.Label), address.String()))
		}
	}
	var details strings.Builder
	for _, name := range slices.Sorted(maps.Keys(s.Details)) {
		item := listItem(strings.TrimSuffix(name+": "+s.Details[name], ": "))
		if !strings.HasPrefix(name, "__") && details.Len()+len(item) <= maxDetailsBytes { // Grafana's internal labels start with __
			details.WriteString(item)
		}
	}
	return strings.ToValidUTF8(joinParagraphs(text, strings.Join(links, " · "), details.String(), locale.Text(s.Advice)), "")
}

// groupTitle returns the title of an incident with several alerts of one named group. A single fault keeps its own, more exact title.
func groupTitle(g *alertGroup, locale i18n.Locale) (title string, isGrouped bool) {
	first := g.alerts[0]
	isAnotherFault := func(other *record.State) bool {
		return other != nil && other.Text(alert.FieldSeries) != first.Text(alert.FieldSeries)
	}
	hasSeveral := isAnotherFault(g.sibling) || first.Shown(alert.FieldOmitted).AsInteger() > 0 ||
		slices.ContainsFunc(g.alerts, func(other *record.State) bool { return alert.IsFiring(other) && isAnotherFault(other) })
	name := first.Text(alert.FieldGroupName)
	return locale.Text(i18n.T("monitoring.groupTitle", "Multiple alerts: {{.group}}", "group", name)), hasSeveral && name != ""
}

// groupDescription returns the Markdown that lists a group's firing alerts, followed by the description of the most severe one.
func groupDescription(g *alertGroup, locale i18n.Locale) string {
	first := g.alerts[0]
	var items []string
	unlisted := first.Shown(alert.FieldOmitted).AsInteger()
	for _, state := range g.alerts {
		if alert.IsFiring(state) && len(items) == maxListedAlerts {
			unlisted++
		} else if alert.IsFiring(state) {
			items = append(items, listItem(titleWithHost(state))+summaryLine(state))
		}
	}
	slices.Sort(items)
	if unlisted > 0 {
		more := i18n.N("monitoring.moreAlerts", unlisted, "{{.count}} more alert", "{{.count}} more alerts")
		items = append(items, listItem(locale.Text(more)))
	}
	paragraphs := []string{
		locale.Text(i18n.T("monitoring.groupIntroduction", "These alerts were firing when the incident was created:")),
		strings.Join(items, ""),
	}
	if description := first.Text(trait.FieldDescription); description != "" {
		heading := i18n.T("monitoring.firstAlert", "Details of “{{.alert}}”:", "alert", markdown.Escape(titleWithHost(first)))
		paragraphs = append(paragraphs, locale.Text(heading), description)
	}
	return joinParagraphs(paragraphs...)
}

// summaryLine returns the first line of an alert's text as a nested list item, or nothing if its description has only links and labels.
func summaryLine(state *record.State) string {
	line, _, _ := strings.Cut(state.Text(trait.FieldDescription), "\n")
	if line == "" || strings.HasPrefix(line, "[") || strings.HasPrefix(line, "- ") {
		return ""
	}
	return "  - " + line + "\n"
}

// titleWithHost returns an alert's title, followed by its host unless the title names it.
func titleWithHost(state *record.State) string {
	title, host := state.Text(trait.FieldTitle), state.Text(alert.FieldHost)
	if name, _, _ := strings.Cut(host, "."); strings.Contains(title, host) || slices.Contains(strings.Fields(title), name) {
		return title
	}
	return title + " (" + host + ")"
}

// listItem returns a plain text as one line of a Markdown list.
func listItem(text string) string {
	return "- " + markdown.Escape(strings.Join(strings.Fields(text), " ")) + "\n"
}

// joinParagraphs joins the non-empty texts with blank lines between them.
func joinParagraphs(texts ...string) string {
	var paragraphs []string
	for _, text := range texts {
		if text = strings.TrimSpace(text); text != "" {
			paragraphs = append(paragraphs, text)
		}
	}
	return strings.Join(paragraphs, "\n\n")
}
