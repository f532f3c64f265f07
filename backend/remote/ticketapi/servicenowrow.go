package ticketapi

import (
	"cmp"
	"net/url"
	"strconv"
	"strings"
	"time"

	"holdfast/backend/exchange/markup"
	"holdfast/backend/itsm/migration"
	"holdfast/backend/itsm/ticket"
)

// ServiceNow ignores the fields that a table does not have.
const (
	snowTicketFields = "sys_id,number,active,state,short_description,description,close_notes,priority,impact,urgency,contact_type," +
		"category,subcategory,assignment_group,assigned_to,assigned_to.email,caller_id,caller_id.email,requested_for," +
		"requested_for.email,opened_by,opened_by.email,opened_at,sys_created_on,sys_updated_on,resolved_at,closed_at," +
		"request.requested_for,request.requested_for.email,cat_item"
	snowJournalFields = "sys_id,element,element_id,value,sys_created_by,sys_created_on"
)

// snowStates holds the meaning of each table's standard states. Their labels depend on the account's language.
var snowStates = map[string]map[string]string{
	incidentTable: {
		"1": "new", "2": "in_progress", "3": "on_hold", "4": "on_hold", "5": "on_hold", "6": "resolved", "7": "closed", "8": "cancelled",
	},
	requestTable: {"-5": "on_hold", "1": "new", "2": "in_progress", "3": "closed", "4": "cancelled", "7": "cancelled"},
}

// snowRow is a ServiceNow record. A field is either a text, or an object with its stored value and its display value.
type snowRow map[string]any

func (r snowRow) part(field, part string) string {
	value := r[field]
	if parts, ok := value.(map[string]any); ok {
		value = parts[part]
	}
	text, _ := value.(string)
	return text
}

func (r snowRow) value(field string) string { return r.part(field, "value") }

func (r snowRow) label(field string) string { return r.part(field, "display_value") }

func (r snowRow) author() string { return strings.ToLower(r.value("sys_created_by")) }

// time returns a time, or zero. Stored values are in UTC, unlike display values.
func (r snowRow) time(field string) time.Time {
	at, _ := time.Parse(time.DateTime, r.value(field))
	return at
}

func (r snowRow) person(field string) migration.Person {
	return migration.Person{ID: r.value(field), Name: r.label(field), Email: r.value(field + ".email")}
}

// ticket converts a row of a table. It has no version, because a new attachment does not change sys_updated_on.
func (r snowRow) ticket(address, table string) *migration.Ticket {
	t := &migration.Ticket{
		ID: table + "/" + r.value("sys_id"), Number: r.value("number"), Kind: ticket.Incident,
		URL:    address + "/" + table + ".do?sys_id=" + url.QueryEscape(r.value("sys_id")),
		Status: r.label("state"), State: snowStates[table][r.value("state")], IsOpen: r.value("active") == "true",
		Title:       cmp.Or(r.value("short_description"), r.label("cat_item")),
		Description: markup.FromPlain(r.value("description")), Resolution: markup.FromPlain(r.value("close_notes")),
		Priority: r.value("priority"), Impact: r.value("impact"), Urgency: r.value("urgency"), Channel: r.value("contact_type"),
		Team: r.label("assignment_group"), Category: r.label("category"), Subcategory: r.label("subcategory"),
		Requester: cmp.Or(r.person("caller_id"), r.person("requested_for"), r.person("request.requested_for"), r.person("opened_by")),
		Assignee:  r.person("assigned_to"),
		Created:   cmp.Or(r.time("opened_at"), r.time("sys_created_on")), Updated: r.time("sys_updated_on"),
		Resolved: r.time("resolved_at"), ClosedAt: r.time("closed_at"),
	}
	if table == requestTable {
		t.Kind = ticket.Request
	}
	if t.IsOpen {
		t.State = cmp.Or(t.State, "in_progress")
	} else if t.State != "cancelled" && t.State != "resolved" {
		t.State = "closed"
	}
	return t
}

func (r snowRow) comment(author migration.Person) migration.Comment {
	text := markup.FromJournal(r.value("value"))
	return migration.Comment{
		ID: r.value("sys_id"), Text: text, IsPublic: r.value("element") == "comments", Author: author, Created: r.time("sys_created_on"),
	}
}

func (r snowRow) file(author migration.Person) migration.File {
	size, _ := strconv.ParseInt(r.value("size_bytes"), 10, 64)
	return migration.File{
		ID: r.value("sys_id"), Name: r.value("file_name"), Media: r.value("content_type"), Size: size, SHA256: r.value("hash"),
		Path: attachmentAPI + "/" + url.PathEscape(r.value("sys_id")) + "/file", Author: author, Created: r.time("sys_created_on"),
	}
}
