package service

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"github.com/google/uuid"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/governance"
	"holdfast/backend/site"
)

// PrivacyProblem returns why the work on a privacy request or a retention rule is stuck, or the zero Text.
func PrivacyProblem(records *desk.RecordCache, state *record.State) i18n.Text {
	name := cmp.Or(state.Text(trait.FieldNumber), state.Text(trait.FieldTitle))
	isRule, failure := state.Kind == governance.KindRetention, governance.ProgressOf(state).Failure
	switch {
	case isRule && state.Text(governance.FieldUnattended) == "":
	case isRule && !runsUnattended(records, state):
		return i18n.T(
			"governance.unattendedPaused",
			"The retention rule “{{.name}}” is paused because it or its administrator has changed. An administrator must turn it on again.",
			"name", name,
		)
	case failure != "":
		return i18n.T(
			"governance.privacyFailed", "“{{.name}}” under Governance → Privacy has failed and is retried every hour. {{.cause}}",
			"name", name, "cause", failureCause(records, governance.ProgressOf(state)),
		)
	case governance.ProgressOf(state).Unstaffed > 0:
		return i18n.T(
			"governance.requestUnstaffed",
			"The privacy request {{.name}} waits for a team that has no active member with a role. An administrator must add one.",
			"name", name,
		)
	}
	return i18n.Text{}
}

// failureCause returns why a run has failed, and which records it has left. Their names are looked up now, so that none is stored.
func failureCause(records *desk.RecordCache, p governance.PrivacyProgress) i18n.Text {
	cause := i18n.Decode(p.Failure, "")
	if p.Unerased == 0 {
		return cause
	}
	var names []string
	for text := range strings.FieldsSeq(p.UnerasedIDs) {
		id, _ := uuid.Parse(text) // no record has the zero id
		if left := records.Get(id); left != nil {
			title := strings.TrimPrefix(left.Text(trait.FieldTitle), record.Removed)
			names = append(names, cmp.Or(left.Text(trait.FieldNumber), title, text))
		}
	}
	count := i18n.T("governance.unerasedCount", "Records that were not fully erased: {{.count}}.", "count", int(p.Unerased))
	if len(names) == 0 {
		return i18n.Join(" ", cause, count)
	}
	return i18n.Join(" ", cause, count, i18n.T("governance.checkRecords", "Check: {{.records}}.", "records", strings.Join(names, ", ")))
}

// PrivacyWarning is PrivacyProblem for a reader of the health checks. An administrator also learns which teams need a member. All of those
// with restricted records are listed, whether or not they have matches.
func PrivacyWarning(records *desk.RecordCache, state *record.State, reader record.ID) i18n.Text {
	problem := PrivacyProblem(records, state)
	if governance.ProgressOf(state).Unstaffed == 0 || !records.Desk().IsAdministrator(records.Reader(), reader) {
		return problem
	}
	var teams []string
	for _, team := range records.Find(identity.Team, nil) {
		if identity.IsConfidential(team) && !isStaffed(records, team.ID) {
			teams = append(teams, team.Text(identity.FieldTitle))
		}
	}
	if len(teams) == 0 {
		return i18n.Join(" ", problem, i18n.T("governance.checkArchivedTeams", "Check the archived teams too."))
	}
	return i18n.Join(" ", problem, i18n.T("governance.checkTeams", "Check these teams: {{.teams}}.", "teams", strings.Join(teams, ", ")))
}

// privacySentence says how far the work on a privacy request, a privacy task or a retention rule has come.
func privacySentence(records *desk.RecordCache, state *record.State) i18n.Text {
	switch problem := PrivacyProblem(records, state); {
	case !problem.IsZero():
		return problem
	case state.Kind == governance.KindPrivacyTask:
		return taskStatus(records, state)
	case state.Kind == governance.KindPrivacyRequest && records.Desk().IsFinished(state) && !governance.ProgressOf(state).IsFinal:
		return i18n.T("governance.requestLastSearch", "A sync node will search once more, and reopen this request if it finds new matches.")
	case state.Kind == governance.KindPrivacyRequest:
		return requestStatus(governance.ProgressOf(state))
	case !runsUnattended(records, state):
		return i18n.T("governance.unattendedOff", "This rule runs only by hand. An administrator can turn on unattended runs.")
	}
	day, err := time.Parse(time.DateOnly, governance.ProgressOf(state).Day)
	if err != nil {
		return i18n.T("governance.unattendedWaiting", "Unattended runs are on. No sync node has finished one yet.")
	}
	return i18n.T(
		"governance.unattendedOn", "Unattended runs are on and include archived and restricted records. The last one was on {{.date}}.",
		"date", i18n.Date(day),
	)
}

func requestStatus(p governance.PrivacyProgress) i18n.Text {
	switch {
	case p.Day == "":
		return i18n.T("governance.requestWaiting", "The restricted records have not been searched yet. This request waits for a sync node.")
	case p.Open > 0:
		return i18n.T(
			"governance.requestOpen", "Team tasks still open: {{.open}} of {{.tasks}}. The request stays open until they are done.",
			"open", int(p.Open), "tasks", int(p.Tasks),
		)
	case p.Kept > 0:
		return i18n.T(
			"governance.requestKept", "All team tasks are done, but not everything was erased. Teams that still have matches: {{.kept}}.",
			"kept", int(p.Kept),
		)
	case p.Tasks > 0:
		return i18n.T("governance.requestDone", "All team tasks are done.")
	}
	return i18n.T("governance.requestWithoutTasks", "A sync node found no matches in the restricted records of other teams.")
}

func taskStatus(records *desk.RecordCache, task *record.State) i18n.Text {
	request := records.Get(task.Ref(governance.FieldRequest))
	switch {
	case request != nil && governance.ProgressOf(request).Failure != "":
		return PrivacyProblem(records, request)
	case len(governance.ListedIDs(task, governance.FieldSelected)) > 0:
		return i18n.T("governance.taskErasing", "The selected matches wait for a sync node to erase them.")
	case records.Desk().IsFinished(task):
		return i18n.T("governance.taskDone", "This task is done.")
	case AllowsErasure(request):
		return i18n.T("governance.taskErase", "Erase the matches that your team does not have to keep, then mark this task as done.")
	}
	return i18n.T("governance.taskExport", "Export the matches, review and send the export, then mark this task as done.")
}

// TaskCoverage says what a search for a task's matches covers on this device.
func TaskCoverage(records *desk.RecordCache, task *record.State) i18n.Text {
	isMissing := func(id record.ID) bool { return records.Get(id) == nil || records.Get(id).IsPlaceholder() }
	if slices.ContainsFunc(governance.ListedIDs(task, governance.FieldMatched), isMissing) {
		return i18n.T(
			"governance.taskIncomplete", "Some matching records are not on this device. Sync, or use a device that holds all sites.",
		)
	}
	return i18n.T("governance.taskCoverage", "This covers only the records that are restricted to one team.")
}

// PrivacyStatus says how far the work on a privacy request, a privacy task or a retention rule has come.
type PrivacyStatus struct {
	Sentence   i18n.Text `json:"sentence"`
	Actionable bool      `json:"actionable" doc:"of a task: it is open, and no erasure is waiting"`
	Revision   string    `json:"revision,omitempty" doc:"of a task: changes when matches are selected or erased"`
	Unattended string    `json:"unattended,omitempty" enum:"on,paused" doc:"of a retention rule; absent while unattended runs are off"`
	Settings   string    `json:"settings,omitempty" doc:"of a retention rule: the value that turns unattended runs on, if the user may"`
}

func GetPrivacyStatus(ctx context.Context, r *site.ReadContext, id string) (status PrivacyStatus, _ error) {
	state, err := r.FindAny(ctx, id)
	if err != nil {
		return status, err
	}
	switch state.Kind {
	case governance.KindPrivacyRequest:
	case governance.KindPrivacyTask:
		status.Actionable = !r.Desk.IsFinished(state) && len(governance.ListedIDs(state, governance.FieldSelected)) == 0
		status.Revision = state.Origin(governance.FieldSelected).Edit.String()
	case governance.KindRetention:
		if runsUnattended(r.Cache, state) {
			status.Unattended = "on"
		} else if state.Text(governance.FieldUnattended) != "" {
			status.Unattended = "paused"
		}
		if mayRunUnattended(r.Cache, r.Actor.Person) {
			status.Settings = governance.RetentionSettings(state)
		}
	default:
		return status, r.NotFoundError(ctx, "api.privacyStatus", state.ID)
	}
	status.Sentence = privacySentence(r.Cache, state)
	return status, nil
}
