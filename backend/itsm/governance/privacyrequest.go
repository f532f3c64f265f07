package governance

import (
	"fmt"
	"maps"
	"strings"

	"github.com/google/uuid"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
)

// Record kinds: a request to search the restricted records, and one team's part of it.
const (
	KindPrivacyRequest = "privacy_request"
	KindPrivacyTask    = "privacy_task"
)

// Fields of these kinds, and of a retention rule that runs unattended.
const (
	FieldRequestType = "privacy_type"
	FieldSubject     = "privacy_subject"
	FieldTerms       = "privacy_terms" // a copy of the person's names, because their record may be erased before the teams have finished
	FieldRequest     = "privacy_request"
	FieldMatched     = "privacy_matched"      // see MatchedValue
	FieldSelected    = "privacy_selected"     // the keys of the matches that a member wants the leader to erase
	FieldProgress    = "privacy_progress"     // see PrivacyProgress
	FieldUnattended  = "retention_unattended" // the RetentionSettings that an administrator has approved
)

// Types of privacy requests.
const (
	ForAccess    = "access"
	ForErasure   = "erasure"
	ForRetention = "retention"
)

// TermSeparator separates the names in FieldTerms.
const TermSeparator = "; "

// NameRequiredMessage refuses a request that would find nothing because it has no name to search for.
var NameRequiredMessage = i18n.T(
	"governance.nameRequired", "The person’s name is missing or has been erased. Enter it as a search term, then ask the teams again.",
)

// MatcherOfTerms returns the matcher for a value of FieldTerms.
func MatcherOfTerms(terms string) NameMatcher {
	return NewNameMatcher(&record.State{}, strings.Split(terms, TermSeparator)...)
}

// TermsOf returns the value of FieldTerms for a person, whose record may be empty. It is empty if their name has been erased and also adds
// nothing to their record, because a remaining address or phone number does not find the name.
func TermsOf(person *record.State, also []string) string {
	names := NewNameMatcher(person, also...).Written
	if person.Text(identity.FieldTitle) == record.Removed && len(names) == len(NewNameMatcher(person).Written) {
		return ""
	}
	return strings.Join(names, TermSeparator)
}

func hiddenEntry(name, label string) record.Definition {
	return record.Definition{Name: name, Label: label, Rule: record.RuleRegister, Type: record.TypeEntry, Hidden: true}
}

// privacyRequestKinds returns the kinds of requests and tasks. A task has no number, so it leaves no placeholder outside its team.
func privacyRequestKinds() []record.Kind {
	const register = record.RuleRegister
	return []record.Kind{
		ownedKind(record.Kind{
			Name: KindPrivacyRequest, Label: "Privacy request", Prefix: "PRQ", Shared: true, Title: trait.FieldTitle,
			Fields: []record.Definition{
				{Name: FieldRequestType, Label: "Purpose", Rule: register, Type: record.TypeChoice, Choices: []record.Choice{
					{Key: ForAccess, Label: "Subject access"}, {Key: ForErasure, Label: "Erasure of personal data"},
					{Key: ForRetention, Label: "Erasure of expired data"},
				}},
				{Name: FieldSubject, Label: "Data subject", Rule: register, Type: record.TypeRef, Target: identity.Person},
				{Name: FieldTerms, Label: "Names to search for", Rule: register, Type: record.TypeText},
				{
					Name: FieldRetainedKind, Label: "Record type", Rule: register, Type: record.TypeChoice, Open: true,
					Choices: retainedKinds,
				},
				{Name: FieldRetentionMonths, Label: "Retention after closure (months)", Rule: register, Type: record.TypeInteger},
				hiddenEntry(FieldProgress, "Progress"),
			},
		}, trait.HasWorkflow),
		trait.Compose(record.Kind{
			Name: KindPrivacyTask, Label: "Privacy task", Shared: true, Title: trait.FieldTitle,
			Fields: []record.Definition{
				{
					Name: FieldRequest, Label: "Privacy request", Rule: register, Type: record.TypeRef, Target: KindPrivacyRequest,
					Filter: true,
				},
				hiddenEntry(FieldMatched, "Matching records"), hiddenEntry(FieldSelected, "Selected matches"),
			},
		}, trait.Titled, trait.HasWorkflow, trait.Assignable, trait.HasComments, trait.Confidential),
	}
}

func privacyRequestWorkflows() (workflows []workflow.Definition) {
	for _, kind := range []string{KindPrivacyRequest, KindPrivacyTask} {
		workflows = append(workflows, workflow.Definition{
			Kind: kind,
			States: []workflow.State{
				{Key: "open", Label: "Open", Phase: workflow.Open, Initial: true}, {Key: "done", Label: "Done", Phase: workflow.Closed},
			},
			Transitions: []workflow.Transition{{From: "open", To: "done", Label: "Mark as done"}},
		})
	}
	return workflows
}

// PrivacyProgress is what the leader reports on a request or a retention rule. Everybody can read it, so it names no team and no
// restricted record.
type PrivacyProgress struct {
	Day               string // of the last successful search or run, in UTC; empty before the first
	Tasks, Open, Kept int64  // Kept counts the teams that have finished and left erasable matches
	Unstaffed         int64  // the open tasks that no member can do
	IsFinal           bool   // the search after the closure found nothing new
	Failure           string // an encoded i18n.Text
	Unerased          int64  // the records that the failure has left
	UnerasedIDs       string // the first few of them, separated by spaces
}

// ProgressOf returns what the leader has reported on a record.
func ProgressOf(state *record.State) PrivacyProgress {
	v := state.Shown(FieldProgress).AsNamed()
	return PrivacyProgress{
		Day: v["day"].AsText(), Tasks: v["tasks"].AsInteger(), Open: v["open"].AsInteger(), Kept: v["kept"].AsInteger(),
		Unstaffed: v["unstaffed"].AsInteger(), IsFinal: v["final"].AsFlag(), Failure: v["failure"].AsText(),
		Unerased: v["unerased"].AsInteger(), UnerasedIDs: v["unerased_ids"].AsText(),
	}
}

// Value returns the progress as a value of FieldProgress.
func (p PrivacyProgress) Value() record.Value {
	parts := map[string]record.Value{
		"day": record.Text(p.Day), "failure": record.Text(p.Failure),
		"unerased": record.Integer(p.Unerased), "unerased_ids": record.Text(p.UnerasedIDs),
		"unstaffed": record.Integer(p.Unstaffed), "final": record.Flag(p.IsFinal),
		"tasks": record.Integer(p.Tasks), "open": record.Integer(p.Open), "kept": record.Integer(p.Kept),
	}
	maps.DeleteFunc(parts, func(_ string, value record.Value) bool { return len(value) == 0 })
	return record.Named(parts)
}

// IsOutstanding reports whether a request still waits for the leader or for a team.
func (p PrivacyProgress) IsOutstanding() bool { return p.Day == "" || p.Open > 0 }

// PrivacyMatch is a text or file that a privacy request or a retention rule concerns.
type PrivacyMatch struct {
	Record, Team         record.ID
	Edit                 record.EditID // the edit that wrote the current value; zero for a list entry or a former value
	Field, Item          string
	IsFormer, IsErasable bool
}

// Key identifies the match in FieldSelected.
func (m PrivacyMatch) Key() record.ID {
	return uuid.NewSHA1(m.Record, fmt.Appendln(nil, m.Field, m.Item, m.IsFormer))
}

// IDList returns ids as a value of FieldSelected.
func IDList(ids []record.ID) record.Value {
	return record.Named(map[string]record.Value{"ids": idText(ids)})
}

func idText(ids []record.ID) record.Value {
	return record.Text(strings.Join(uuid.UUIDs(ids).Strings(), " "))
}

// ListedIDs reverses IDList. It joins concurrent values, so that the selections of two members both count.
func ListedIDs(state *record.State, field string) []record.ID { return idsIn(state, field, "ids") }

func idsIn(state *record.State, field, part string) (ids []record.ID) {
	for _, held := range state.Fields[field].Values {
		for word := range strings.FieldsSeq(held.Value.AsNamed()[part].AsText()) {
			if id, err := uuid.Parse(word); err == nil {
				ids = append(ids, id)
			}
		}
	}
	return ids
}

// RetentionSettings returns everything that decides what a retention rule erases.
func RetentionSettings(rule *record.State) string {
	return fmt.Sprintf("%d %s", rule.Integer(FieldRetentionMonths), rule.Text(FieldRetainedKind))
}
