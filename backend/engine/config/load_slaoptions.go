package config

import (
	"cmp"
	"fmt"
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/service/sla"
)

// slaOptionsFile is the YAML form of an SLA policy's further options: reminders, approval time and internal agreements.
type slaOptionsFile struct {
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

// What happens to the resolution time when a ticket is reopened.
const (
	reopenResumes  = "goes on"
	reopenRestarts = "begins anew"
)

// defaultApprovalState is the state in which requests wait for approval in the starter configuration.
const defaultApprovalState = "awaiting_approval"

// slaOptionsShape returns the schema of the YAML file with an SLA policy's optional settings: the behaviour on replies and reopening, the
// approval target, escalation steps and operational level agreements.
func slaOptionsShape() Shape {
	target := Text("such as 30 minutes, 4 hours, 2 working days, or 1 working day, end of day")
	return Object("",
		Optional(
			"keep_informed", Flag("whether each reply restarts the next-update target, even without a new message from the requester"),
		),
		Optional(
			"when_reopened",
			OneOf(
				"whether the resolution target resumes or restarts; default: "+reopenResumes, reopenResumes, reopenRestarts,
			),
		),
		Optional("approval", target),
		Optional("approval_state", Text("the status in which a ticket awaits approval; default: "+defaultApprovalState)),
		Optional("steps", List(
			"escalation steps, each logged once on the ticket; default: 50%, 75%, 90% and 100% of the resolution target",
			Object("",
				Required("clock", OneOf("the SLA target", slaMetricNames()...)),
				Required("at", List("", Text("such as 75%, 30 minutes before or 2 hours after"))),
			),
		)),
		Optional("agreements", List("operational level agreements with teams and suppliers", Object("",
			Required("team", Text("the team's name")),
			Required("within", target),
			Optional("calendar", Text("a calendar's key; default: 24/7")),
			Optional("priorities", List("default: all", Text("a priority's key"))),
		))),
	)
}

// slaMetricNames returns the names of what an SLA measures, such as the response and resolution time, as configuration files write
// them.
func slaMetricNames() []string {
	var names []string
	for _, metric := range sla.Metrics() {
		names = append(names, string(metric))
	}
	return names
}

// loadSLAOptions applies an options file to every target set of the SLA policy of the same name: reminders, the behaviour on reopening, the
// approval target, and team agreements, which may be limited to some priorities. If there is no such policy, it only adds a notice.
func (l *Loader) loadSLAOptions(file string) {
	var content slaOptionsFile
	d := l.Read(file, &content)
	if d == nil {
		return
	}
	defer l.Collect(d)
	at := slices.IndexFunc(l.config.SLA, func(p sla.Policy) bool { return p.Key == KeyOf(file) })
	if at < 0 {
		d.AddNoticeAt(
			Position{1, 1},
			i18n.T(
				"config.optionsWithoutSLA", "There is no SLA policy “{{.key}}” in sla/, so this file has no effect.", "key", KeyOf(file),
			),
			l.slaKeys(),
		)
		return
	}
	options := sla.ClockOptions{
		KeepInformed: content.KeepInformed, RestartOnReopen: content.WhenReopened == reopenRestarts, ApprovalState: content.ApprovalState,
		Steps: d.parseReminders(&content),
	}
	options.ApprovalState = cmp.Or(options.ApprovalState, defaultApprovalState)
	approval := d.parseTarget("approval", content.Approval)
	agreements := make([]sla.PartyTarget, len(content.Agreements))
	for i, a := range content.Agreements {
		path := fmt.Sprintf("agreements[%d]", i)
		agreements[i] = sla.PartyTarget{
			File: d.path, Party: a.Team, Calendar: l.ResolveCalendar(d, path+".calendar", a.Calendar),
			Target: d.parseTarget(path+".within", a.Within),
		}
		for n, priority := range a.Priorities {
			l.checkPriority(d, fmt.Sprintf("%s.priorities[%d]", path, n), priority)
		}
	}
	targetSets := l.config.SLA[at].TargetSets
	for i := range targetSets {
		targetSets[i].Options, targetSets[i].Approval = options, approval
		for n, agreement := range agreements {
			if only := content.Agreements[n].Priorities; len(only) == 0 || slices.Contains(only, targetSets[i].Priority) {
				targetSets[i].Agreements = append(targetSets[i].Agreements, agreement)
			}
		}
	}
}

// slaKeys returns the keys of the SLA policies that have been loaded so far.
func (l *Loader) slaKeys() []string {
	var keys []string
	for _, p := range l.config.SLA {
		keys = append(keys, p.Key)
	}
	return keys
}

// parseReminders returns the reminders of an options file, or the default ones if it has no steps entry. It skips invalid reminders and
// adds a problem to the document for each.
func (d *Document) parseReminders(content *slaOptionsFile) []sla.Reminder {
	if content.Steps == nil {
		return sla.DefaultReminders()
	}
	var steps []sla.Reminder
	for i, s := range content.Steps {
		for n, text := range s.At {
			step, err := sla.ParseReminder(sla.Metric(s.Clock), text)
			if err != nil {
				d.AddProblem(fmt.Sprintf("steps[%d].at[%d]", i, n), fault.MessageOf(err), nil)
				continue
			}
			steps = append(steps, step)
		}
	}
	return steps
}
