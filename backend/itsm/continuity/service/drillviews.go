package service

import (
	"cmp"
	"slices"
	"strconv"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/format/pdf"
	"holdfast/backend/itsm/continuity/plan"
	"holdfast/backend/site"
)

// DrillView is a drill and who took part in it.
type DrillView struct {
	Event        site.RecordSummary `json:"event"`
	Organiser    *site.Ref          `json:"organiser,omitempty"`
	Start        time.Time          `json:"start"`
	Until        time.Time          `json:"until" doc:"the planned end"`
	Ended        time.Time          `json:"ended,omitzero"`
	Reason       i18n.Text          `json:"reason,omitzero" doc:"why it has ended"`
	Finding      i18n.Text          `json:"finding,omitzero" doc:"once it has ended: that several laptops joined, but none reached another"`
	MayEnd       bool               `json:"mayEnd" doc:"it is running, and you are its organiser"`
	Here         *DrillParticipant  `json:"here,omitempty" doc:"this device's part"`
	Participants []DrillParticipant `json:"participants" doc:"each responder, once for each laptop that has joined"`
}

// DrillParticipant is the part of one responder's laptop in a drill.
type DrillParticipant struct {
	Person  string    `json:"person"`
	Laptop  string    `json:"laptop" doc:"empty if none has joined"`
	State   string    `json:"state" enum:"absent,connected,offline,returned"`
	Status  i18n.Text `json:"status"`
	From    time.Time `json:"from,omitzero" doc:"since when it has ignored the nodes"`
	Until   time.Time `json:"until,omitzero"`
	Reached bool      `json:"reached" doc:"it has synced directly with another laptop in the drill"`
	Steps   int       `json:"steps" doc:"how many steps the person has completed"`
}

// drillReason says why a drill has ended, or a laptop has left it.
func drillReason(reason string) i18n.Text {
	switch reason {
	case plan.EndedByTime:
		return i18n.T("drill.reasonTime", "The time was up.")
	case plan.EndedByOrganiser:
		return i18n.T("drill.reasonOrganiser", "The organiser ended the drill.")
	case plan.EndedByExercise:
		return i18n.T("drill.reasonFinished", "The exercise ended.")
	case plan.EndedByEmergency:
		return i18n.T("drill.reasonEmergency", "A real emergency or major incident took precedence.")
	case plan.EndedByPage:
		return i18n.T("drill.reasonPage", "A real page took precedence.")
	case plan.EndedByIncident:
		return i18n.T("drill.reasonIncident", "An incident was logged or edited, and may have to page somebody.")
	case plan.EndedByChoice:
		return i18n.T("drill.reasonChoice", "The participant left the drill.")
	}
	return i18n.T("drill.reasonRecalled", "A sync node recalled the laptop.")
}

// DrillFinding says that several laptops joined a record's drill and none reached another. Otherwise it returns the zero Text.
func DrillFinding(records plan.Records, event *record.State) i18n.Text {
	drill := plan.DrillOf(records, event)
	if drill == nil {
		return i18n.Text{}
	}
	joined := slices.DeleteFunc(slices.Clone(drill.Laptops), func(l plan.DrillLaptop) bool { return l.IsConnected })
	if len(joined) < 2 || slices.ContainsFunc(joined, func(l plan.DrillLaptop) bool { return l.HasReached }) {
		return i18n.Text{}
	}
	return i18n.T(
		"drill.noneReached",
		"{{.number}} laptops joined the drill, but none is known to have reached another. Syncing without the nodes was not demonstrated.",
		"number", len(joined),
	)
}

// currentDrill returns the running drill that concerns the user or this device, or nil.
func currentDrill(r *site.ReadContext) *DrillView {
	running := RunningDrills(r.Cache)
	at := slices.IndexFunc(running, func(d *plan.Drill) bool { return d.Laptop(identity.DeviceRecord(r.Device)).IsOffline() })
	if at < 0 {
		at = slices.IndexFunc(running, func(d *plan.Drill) bool {
			return d.Organiser == r.Actor.Person || slices.Contains(d.Responders, r.Actor.Person)
		})
	}
	if at < 0 {
		return nil
	}
	return buildDrillView(r, running[at])
}

// eventDrill returns the drill of an event, or nil.
func eventDrill(r *site.ReadContext, event *plan.Event) *DrillView {
	for _, state := range event.Records {
		if drill := plan.DrillOf(r.Cache, state); drill != nil {
			return buildDrillView(r, drill)
		}
	}
	return nil
}

func buildDrillView(r *site.ReadContext, drill *plan.Drill) *DrillView {
	view := &DrillView{
		Event: r.RecordSummary(drill.Event.ID), Organiser: r.Ref(drill.Organiser), Start: drill.Start, Until: drill.Until,
		Ended: drill.Ended, MayEnd: drill.Ended.IsZero() && drill.Organiser == r.Actor.Person, Participants: []DrillParticipant{},
	}
	if !drill.Ended.IsZero() {
		view.Reason, view.Finding = drillReason(drill.Reason), DrillFinding(r.Cache, drill.Event)
	}
	completed := completedSteps(plan.EventOf(plan.RecordsOf(r.Cache, drill.Event)))
	for _, person := range drill.Responders {
		absent := DrillParticipant{
			Person: r.Desk.NameOf(person), State: "absent", Status: i18n.T("drill.absent", "No laptop joined."), Steps: completed[person],
		}
		before := len(view.Participants)
		for i := range drill.Laptops {
			if laptop := &drill.Laptops[i]; laptop.Person == person {
				part := withLaptop(absent, r.Desk.NameOf(laptop.Device), laptop, drill)
				view.Participants = append(view.Participants, part)
				if laptop.Device == identity.DeviceRecord(r.Device) {
					view.Here = &part
				}
			}
		}
		if len(view.Participants) == before {
			view.Participants = append(view.Participants, absent)
		}
	}
	return view
}

// withLaptop adds what a laptop has reported to its owner's part. Until it has reported its return, the drill's end stands for that.
func withLaptop(part DrillParticipant, name string, laptop *plan.DrillLaptop, drill *plan.Drill) DrillParticipant {
	part.Laptop, part.Reached = name, laptop.HasReached
	if laptop.IsConnected {
		part.State, part.Status = "connected", i18n.T("drill.connected", "Stayed connected, because it is a sync node or has a modem.")
		return part
	}
	part.From, part.Until = laptop.Joined, cmp.Or(laptop.Left, laptop.HeardLeft, drill.Ended)
	switch {
	case !laptop.Left.IsZero() || !laptop.HeardLeft.IsZero():
		part.State, part.Status = "returned", drillReason(laptop.Reason)
	case drill.Ended.IsZero():
		part.State, part.Status = "offline", i18n.T("drill.offline", "Ignores the sync nodes.")
	default:
		part.State, part.Status = "offline", i18n.T("drill.notReported", "Has not reported back yet.")
	}
	return part
}

// completedSteps counts the steps that each person has completed.
func completedSteps(event *plan.Event) map[record.ID]int {
	counts := map[record.ID]int{}
	for _, entries := range event.ProgressEntries() {
		isCounted := map[record.ID]bool{}
		for _, entry := range entries {
			if entry.Action == plan.Done && !isCounted[entry.By] {
				isCounted[entry.By] = true
				counts[entry.By]++
			}
		}
	}
	return counts
}

// printDrill prints when a drill ran and who took part. It prints nothing for nil.
func printDrill(p *pdf.Document, drill *DrillView, localizer site.Localizer) {
	if drill == nil {
		return
	}
	p.Heading(localizer.Text(i18n.T("drill.heading", "Drill without sync nodes")))
	planned := plan.Minutes(drill.Until.Sub(drill.Start))
	p.Fields([]pdf.Field{
		{Name: localizer.Text(i18n.T("drill.organiser", "Organiser")), Value: drill.Organiser.TitleOrEmpty()},
		{Name: localizer.Text(i18n.T("continuity.start", "Start")), Value: localizer.DateTime(drill.Start)},
		{Name: localizer.Text(i18n.T("continuity.planned", "Planned")), Value: localizer.Minutes(planned)},
		{
			Name:  localizer.Text(i18n.T("continuity.end", "End")),
			Value: site.JoinNonEmpty(" · ", localizer.TimeOfDay(&drill.Ended, drill.Start), localizer.Text(drill.Reason)),
		},
	})
	table := localizer.NewTable(
		i18n.T("drill.responder", "Responder"), i18n.T("drill.laptop", "Laptop"), i18n.T("drill.period", "Without nodes"),
		i18n.T("drill.reached", "Reached another laptop"), i18n.T("drill.steps", "Steps done"), i18n.T("continuity.status", "Status"),
	)
	for _, part := range drill.Participants {
		period, reached := "–", "–"
		if !part.From.IsZero() {
			period = localizer.TimeOfDay(&part.From, drill.Start) + " –"
			if !part.Until.IsZero() {
				period += " " + localizer.TimeOfDay(&part.Until, drill.Start)
			}
			reached = localizer.Text(map[bool]i18n.Text{true: i18n.T("drill.yes", "Yes"), false: i18n.T("drill.no", "No")}[part.Reached])
		}
		table.Rows = append(table.Rows, []string{
			part.Person, cmp.Or(part.Laptop, "–"), period, reached, strconv.Itoa(part.Steps), localizer.Text(part.Status),
		})
	}
	p.Table(table)
}
