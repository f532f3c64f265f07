package ticketapi

import (
	"cmp"
	"encoding/json"
	"net/url"
	"regexp"
	"strings"
	"time"

	"holdfast/backend/exchange/markup"
	"holdfast/backend/exchange/vocabulary"
	"holdfast/backend/itsm/migration"
	"holdfast/backend/itsm/ticket"
)

const jiraFields = "summary,description,issuetype,status,priority,reporter,assignee,labels,components,security,attachment," +
	"created,updated,resolutiondate,project"

// jiraTime returns a time, or zero.
func jiraTime(text string) time.Time {
	at, _ := time.Parse("2006-01-02T15:04:05Z0700", text)
	return at.UTC()
}

const jiraServiceProject = "service_desk"

var jiraFileLink = regexp.MustCompile(`\[\^([^\]\n]+)\]`)

// innerAsterisk matches an asterisk within a word, which is literal in Jira but starts emphasis in Markdown.
var innerAsterisk = regexp.MustCompile(`\b\*\b`)

// jiraText converts wiki markup. A link to an attachment becomes its name in parentheses, as an image does.
func jiraText(wiki string) string {
	parts := strings.Split(markup.FromWiki(wiki), "`")
	for i := 0; i < len(parts); i += 2 { // the others are code
		parts[i] = innerAsterisk.ReplaceAllString(jiraFileLink.ReplaceAllString(parts[i], "($1)"), `\*`)
	}
	return strings.Join(parts, "`")
}

// jiraUser has an account id in the cloud, where the address may be hidden, and a key in Data Center.
type jiraUser struct{ AccountID, Key, DisplayName, EmailAddress string }

func (u jiraUser) person() migration.Person {
	return migration.Person{ID: cmp.Or(u.AccountID, u.Key), Name: u.DisplayName, Email: u.EmailAddress}
}

type jiraIssue struct {
	ID, Key string
	Fields  struct {
		Summary, Description             string
		Created, Updated, ResolutionDate string
		IssueType, Priority              struct{ Name string }
		Reporter, Assignee               jiraUser
		Labels                           []string
		Components                       []struct{ Name string }
		Project                          struct{ ProjectTypeKey string }
		Security                         *struct{}
		Status                           struct {
			Name           string
			StatusCategory struct{ Key string }
		}
		Attachment []struct {
			ID                          json.Number // a text or a number
			Filename, MimeType, Created string
			Size                        int64
			Author                      jiraUser
		}
	}
}

var jiraStates = map[string]string{"new": "new", "done": "resolved"}

func (i *jiraIssue) ticket(address string, isCloud bool) *migration.Ticket {
	f, category := &i.Fields, i.Fields.Status.StatusCategory.Key
	t := &migration.Ticket{
		ID: i.ID, Number: i.Key, URL: address + "/browse/" + url.PathEscape(i.Key), Version: f.Updated, Kind: ticket.Request,
		Status: f.Status.Name, State: cmp.Or(jiraStates[category], "in_progress"), IsOpen: category != "done",
		IsConfidential: f.Security != nil, Title: f.Summary, Description: jiraText(f.Description), Priority: f.Priority.Name,
		Tags: f.Labels, Requester: f.Reporter.person(), Assignee: f.Assignee.person(),
		Created: jiraTime(f.Created), Updated: jiraTime(f.Updated), Resolved: jiraTime(f.ResolutionDate),
	}
	if kind := vocabulary.KindOfTicket(migration.Jira, f.IssueType.Name); kind == ticket.Incident || kind == "problem" {
		t.Kind = ticket.Incident
	}
	// Outside service projects, Jira calls every comment public although no customer sees it.
	t.IsInternal = cmp.Or(f.Project.ProjectTypeKey, jiraServiceProject) != jiraServiceProject
	if len(f.Components) > 0 {
		t.Category = f.Components[0].Name
	}
	for _, a := range f.Attachment {
		path := "/secure/attachment/" + a.ID.String() + "/" + url.PathEscape(a.Filename)
		if isCloud {
			path = jiraAPI + "attachment/content/" + a.ID.String() + "?redirect=false"
		}
		t.Files = append(t.Files, migration.File{
			ID: a.ID.String(), Name: a.Filename, Media: a.MimeType, Path: path, Size: a.Size, Author: a.Author.person(),
			Created: jiraTime(a.Created),
		})
	}
	return t
}

type jiraComment struct {
	ID, Body, Created string
	Author            jiraUser
	JSDPublic         *bool     // only in the cloud
	Visibility        *struct{} // a role or group
	Properties        []struct {
		Key   string
		Value any
	}
}

// isPublic reports whether customers see a comment. If the response does not say, it counts as internal.
func (c *jiraComment) isPublic() bool {
	for _, property := range c.Properties {
		value, _ := property.Value.(map[string]any)
		if internal := value["internal"]; property.Key == "sd.public.comment" && internal != false && internal != "false" {
			return false
		}
		if allow := value["allow"]; property.Key == "sd.allow.public.comment" && allow != true && allow != "true" {
			return false
		}
	}
	if c.JSDPublic != nil {
		return *c.JSDPublic && c.Visibility == nil
	}
	return c.Properties != nil && c.Visibility == nil
}

// comment converts a comment. Its text refers to files by name, so a name that several files have publishes none of them.
func (c *jiraComment) comment(t *migration.Ticket) migration.Comment {
	comment := migration.Comment{
		ID: c.ID, Text: jiraText(c.Body), IsPublic: c.isPublic() && !t.IsInternal, Author: c.Author.person(), Created: jiraTime(c.Created),
	}
	namesakes := map[string]int{}
	for _, file := range t.Files {
		namesakes[file.Name]++
	}
	for _, file := range t.Files {
		has := func(before, after string) bool { return strings.Contains(c.Body, before+file.Name+after) }
		if (has("[^", "]") || has("!", "|") || has("!", "!")) && (namesakes[file.Name] == 1 || !comment.IsPublic) {
			comment.Files = append(comment.Files, file.ID)
		}
	}
	return comment
}
