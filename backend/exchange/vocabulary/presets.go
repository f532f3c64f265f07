package vocabulary

import (
	"slices"
	"strings"
)

// tools lists the recognised tools, each with a combination of headings that only it exports.
var tools = []struct {
	name     string
	headings []string
}{
	{"jira", []string{"issue key", "issue id"}},
	{"jira", []string{"issue key", "project key"}},
	{ServiceNow, []string{"number", "short description"}},
	{GLPI, []string{"id", "requester requester"}},
	{GLPI, []string{"id", "demandeur demandeur"}},
	{GLPI, []string{"entity", "serial number", "inventory number"}},
	{GLPI, []string{"entite", "numero de serie", "numero d inventaire"}},
	{"osticket", []string{"ticket number", "help topic"}},
	{freshdesk, []string{"ticket id", "agent interactions"}},
	{"zammad", []string{"#", "create channel"}},
	{"snipe-it", []string{"asset tag"}},
}

// Jira keeps its texts in a wiki markup of its own.
const Jira = "jira"

// ServiceNow gives the names of custom columns the prefix "u_".
const ServiceNow = "servicenow"

// GLPI exports the columns that its user has chosen for a list.
const GLPI = "glpi"

const freshdesk = "freshdesk"

// Tool returns the tool that exports tables with these headings, or "".
func Tool(headings []string) string {
	plain := normaliseAll(headings)
	for _, tool := range tools {
		all := true
		for _, heading := range tool.headings {
			all = all && slices.Contains(plain, heading)
		}
		if all {
			return tool.name
		}
	}
	return ""
}

// WritesPlainText reports whether a tool's texts are plain unless they are HTML. Snipe-IT's notes and Holdfast's own texts are Markdown.
func WritesPlainText(tool string) bool {
	return slices.Contains([]string{ServiceNow, "osticket", "zammad", GLPI, freshdesk}, tool)
}

// Preset describes the usual export of a tool. Its headings have fixed meanings, so its columns need no confirmation.
type Preset struct {
	Name         string
	Kinds        []string // that the tool lists with these headings, the usual one first
	ListsDevices bool     // the rows are devices that report to the tool, and so are in use

	tool   string            // as Tool returns it, if that recognises the export
	signs  []string          // any of these combinations of headings recognises it too
	fields map[string]string // by joined heading, where the labels and synonyms do not suffice; "" leaves a column out
	units  map[string]string // by joined heading
}

var (
	work   = []string{"incident", "request", "problem", "change", "article"}
	people = []string{"person"}
	assets = []string{"asset"}
)

// presets are tried in order. The files of Snipe-IT have a package of their own, and Holdfast's exports have the fields' labels.
var presets = []Preset{
	{
		Name: "intune", Kinds: assets, ListsDevices: true,
		signs:  []string{"primary user upn", "azure ad device id", "device name, managed by, compliance", "device name, compliance state"},
		fields: indexHeadings(map[string]string{"": `managed by, device state, ownership`}),
		units:  map[string]string{"totalstorage": "mib"},
	},
	{
		Name: "entra", Kinds: assets, ListsDevices: true,
		signs: []string{"approximate last sign in date time", "device id, trust type", "join type, operating system"},
	},
	{
		Name: "active-directory", Kinds: assets, ListsDevices: true,
		signs: []string{"dns host name", "distinguished name, operating system", "sam account name, operating system"},
	},
	{Name: "active-directory", Kinds: people, signs: []string{"sam account name", "distinguished name", "object guid"}},
	{
		Name: "entra", Kinds: people, signs: []string{"user principal name", "user name [userPrincipalName] required"},
		fields: indexHeadings(map[string]string{
			"title": `name [displayName] required`, "login": `user name [userPrincipalName] required`, "job_title": `job title [jobTitle]`,
			"department": `department [department]`, "mobile_phone": `mobile phone [mobile]`, "phone": `office phone [telephoneNumber]`,
			"active": `block sign in (yes/no) [accountEnabled] required`,
		}),
	},
	{Name: ServiceNow, Kinds: assets, signs: []string{"install_status", "model_category", "sys_class_name, serial_number"}},
	{
		Name: ServiceNow, Kinds: []string{"request"},
		signs:  []string{"number, request_item.u_requested_for", "number, request.requested_for"},
		fields: indexHeadings(map[string]string{"caller": `request_item.u_requested_for, request.requested_for, opened_by`}),
	},
	{Name: ServiceNow, Kinds: work, tool: ServiceNow, signs: []string{"number, sys_created_on", "number, caller_id"}},
	{
		Name: Jira, Kinds: work, tool: Jira, signs: []string{"key, fields.summary"},
		fields: indexHeadings(map[string]string{
			"resolution_code": `resolution, fields.resolution`, TicketKind: `issue type, fields.issuetype`,
			"replies": `fields.comment.comments`, "": `creator`,
		}),
	},
	{
		Name: GLPI, Kinds: assets,
		signs: []string{"entity, serial number", "entité, numéro de série",
			"operating system - name, last update", "einheit, seriennummer"},
		fields: indexHeadings(map[string]string{
			"own_ip_address": `networking - ip, réseau - ip, netzwerk - ip`, "own_mac_address": `networking - mac address`,
			"own_operating_system": `système d'exploitation - nom, betriebssystem - name`,
			"own_processor":        `components - processors, composants - processeur, komponenten - prozessor`,
			"own_memory":           `composants - mémoire, komponenten - arbeitsspeicher`,
			"owner":                `technician in charge, technician in charge of the hardware, technicien responsable`,
			"purchased_at": `financial and administrative information - date of purchase,
				informations financières et administratives - date d'achat`,
			"price":          `financial and administrative information - value, informations financières et administratives - valeur`,
			"supplier":       `financial and administrative information - supplier, informations financières et administratives - fournisseur`,
			"order_number":   `financial and administrative information - order number`,
			"warranty_until": `financial and administrative information - warranty expiration date`,
		}),
	},
	{
		Name: GLPI, Kinds: work, tool: GLPI, signs: []string{"id, anforderer - anforderer"},
		fields: indexHeadings(map[string]string{
			"caller": `anforderer - anforderer`, "assignee": `zugewiesen an - techniker, bearbeiter - techniker`,
			"team": `zugewiesen an - technikergruppe`, CreatedAt: `eröffnungsdatum`, "resolved_at": `lösungsdatum`,
			"closed_at": `abschlussdatum`, "resolution_text": `solution - solution`,
		}),
	},
	{Name: "osticket", Kinds: work, tool: "osticket"},
	{Name: freshdesk, Kinds: work, tool: freshdesk},
	{Name: "zammad", Kinds: work, tool: "zammad"},
}

// PresetOf returns the preset for a table's headings, or the zero value.
func PresetOf(headings []string) Preset {
	tool, has := Tool(headings), map[string]bool{}
	for _, heading := range headings {
		has[compact(heading)] = true
	}
	hasAll := func(sign string) bool {
		return !slices.ContainsFunc(strings.Split(sign, ","), func(heading string) bool { return !has[compact(heading)] })
	}
	for _, preset := range presets {
		if tool != "" && preset.tool == tool || slices.ContainsFunc(preset.signs, hasAll) {
			return preset
		}
	}
	return Preset{}
}

// For returns the preset if it applies to a kind, and otherwise the zero value.
func (p Preset) For(kind string) Preset {
	if !slices.Contains(p.Kinds, kind) {
		return Preset{}
	}
	return p
}

// Field returns the field that the preset gives a column, and whether it lists the column.
func (p Preset) Field(heading string) (field string, isListed bool) {
	if len(p.fields) > 0 {
		field, isListed = p.fields[compact(heading)]
	}
	return field, isListed
}

// Unit returns the unit of a column's bare numbers, or "".
func (p Preset) Unit(heading string) string { return p.units[compact(heading)] }
