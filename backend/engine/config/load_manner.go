package config

import (
	"fmt"
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/service/sla"
)

// mannerFile is what a service level says beyond its promises for each priority. It lies in a folder of its own, which programs from before it pass over.
type mannerFile struct {
	KeepInformed  bool   `yaml:"keep_informed"`
	WhenReopened  string `yaml:"when_reopened"`
	Approval      string `yaml:"approval"`
	ApprovalState string `yaml:"approval_state"`
	Steps         []struct {
		Clock string   `yaml:"clock"`
		At    []string `yaml:"at"`
	} `yaml:"steps"`
	Agreements []agreementFile `yaml:"agreements"`
}

type agreementFile struct {
	Team       string   `yaml:"team"`
	Calendar   string   `yaml:"calendar"`
	Within     string   `yaml:"within"`
	Priorities []string `yaml:"priorities"`
}

// What becomes of the time for a solution when a ticket is reopened.
const (
	reopenedGoesOn = "goes on"
	reopenedAnew   = "begins anew"
)

// usualApprovalState is where requests wait for a decision in the starter configuration.
const usualApprovalState = "awaiting_approval"

func mannerShape() Shape {
	target := Text("such as 30 minutes, 4 hours, 2 working days, or 1 working day, end of day")
	return Object("",
		Optional("keep_informed", Flag("whether the next update is due again after each answer, also when the customer asks nothing")),
		Optional("when_reopened", OneOf("the time for a solution: what was left of it, or all of it again; left out: "+reopenedGoesOn, reopenedGoesOn, reopenedAnew)),
		Optional("approval", target),
		Optional("approval_state", Text("the state in which a ticket waits for the decision; left out: "+usualApprovalState)),
		Optional("steps", List("on the way of a clock, each noted once on the ticket; left out: 50%, 75%, 90% and 100% of the time for a solution", Object("",
			Required("clock", OneOf("which one", clockNames()...)),
			Required("at", List("", Text("such as 75%, 30 minutes before or 2 hours after"))),
		))),
		Optional("agreements", List("how long teams and suppliers may have a ticket", Object("",
			Required("team", Text("the team's name")),
			Required("within", target),
			Optional("calendar", Text("a calendar's key; left out: open all the time")),
			Optional("priorities", List("left out: all", Text("a priority's key"))),
		))),
	)
}

func clockNames() []string {
	var names []string
	for _, metric := range sla.Metrics() {
		names = append(names, string(metric))
	}
	return names
}

// manner adds what such a file says to the service level of the same name.
func (l *Loader) manner(file string) {
	var content mannerFile
	d := l.Read(file, &content)
	if d == nil {
		return
	}
	defer l.Collect(d)
	at := slices.IndexFunc(l.config.SLA, func(p sla.Policy) bool { return p.Key == KeyOf(file) })
	if at < 0 {
		d.AddNoticeAt(Position{1, 1}, fmt.Sprintf("There is no service level %q in sla/, so this file does nothing.", KeyOf(file)), l.levelKeys())
		return
	}
	manner := sla.Manner{
		KeepInformed: content.KeepInformed, AnewWhenReopened: content.WhenReopened == reopenedAnew, ApprovalState: content.ApprovalState,
		Steps: d.steps(&content),
	}
	if manner.ApprovalState == "" {
		manner.ApprovalState = usualApprovalState
	}
	approval := d.target("approval", content.Approval)
	agreements := make([]sla.PartyTarget, len(content.Agreements))
	for i, a := range content.Agreements {
		path := fmt.Sprintf("agreements[%d]", i)
		agreements[i] = sla.PartyTarget{
			File: d.path, Party: a.Team, Calendar: l.ResolveCalendar(d, path+".calendar", a.Calendar), Target: d.target(path+".within", a.Within),
		}
		for n, priority := range a.Priorities {
			l.checkPriority(d, fmt.Sprintf("%s.priorities[%d]", path, n), priority)
		}
	}
	promises := l.config.SLA[at].Promises
	for i := range promises {
		promises[i].Manner, promises[i].Approval = manner, approval
		for n, agreed := range agreements {
			if only := content.Agreements[n].Priorities; len(only) == 0 || slices.Contains(only, promises[i].Priority) {
				promises[i].Agreements = append(promises[i].Agreements, agreed)
			}
		}
	}
}

func (l *Loader) levelKeys() []string {
	var keys []string
	for _, p := range l.config.SLA {
		keys = append(keys, p.Key)
	}
	return keys
}

func (d *Document) steps(content *mannerFile) []sla.Reminder {
	if content.Steps == nil {
		return sla.UsualReminders()
	}
	var steps []sla.Reminder
	for i, s := range content.Steps {
		for n, text := range s.At {
			step, err := sla.ParseReminder(sla.Metric(s.Clock), text)
			if err != nil {
				d.AddProblem(fmt.Sprintf("steps[%d].at[%d]", i, n), fault.SentenceOf(err), nil)
				continue
			}
			steps = append(steps, step)
		}
	}
	return steps
}
