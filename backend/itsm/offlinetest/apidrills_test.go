package offlinetest

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"holdfast/app/apptest"
)

const endsADrill = "ends a drill"

// drill is the trial's exercise.
type drill struct {
	event     string
	steps     [2]string
	organiser int
	ended     time.Time
}

func (d *drill) page() string { return "/continuity/events/" + d.event }

// startDrill lets the first person who will end a drill, or else Ana, start one while everybody is online, because that needs a node.
// Only Ana and Dora are responders: a responder's laptop would decide for itself when to reconnect. The continuity area tests that.
func (x *trial) startDrill() {
	if x.drill.event != "" {
		return
	}
	if at := slices.IndexFunc(x.steps, func(s step) bool { return s.verb.name == endsADrill }); at >= 0 {
		x.drill.organiser = x.steps[at].by
	}
	role := x.leader.Create(x.t, "plan_role", object{"title": "Lead " + x.name, "held_by": x.people[ana], "role_deputy": x.people[dora]})
	plan := x.leader.Create(x.t, "plan", object{"title": "Recovery " + x.name, "lead_role": role})
	for i, title := range []string{"Restore", "Check"} {
		x.drill.steps[i] = x.leader.Create(x.t, "plan_step", object{"of_plan": plan, "title": title, "step_minutes": 5})
	}
	x.sync(x.t)
	device := x.devices[x.drill.organiser]
	device.Settle(x.t)
	x.drill.event = apptest.Post[reference](x.t, device, "/plans/"+plan+"/drill", object{"minutes": 60}).ID
}

func (x *trial) endDrill(s step) *deed {
	if !apptest.Get[exercisePage](x.t, x.devices[s.by], x.drill.page()).Drill.MayEnd || x.isRepetition(s) {
		return nil
	}
	apptest.Post[any](x.t, x.devices[s.by], x.drill.page()+"/drill/end", nil)
	x.drill.ended = x.leader.Clock.Now()
	return &deed{record: x.drill.event, values: object{"ended": true}}
}

// tickStep is also offered after the drill, because its exercise continues.
func (x *trial) tickStep(s step) *deed {
	device, page := x.devices[s.by], x.drill.page()
	d := &deed{record: x.drill.event, page: page, typed: x.word("Tick", len(x.deeds)), values: object{"step": s.variant}}
	apptest.Post[any](x.t, device, page+"/ticks", object{"step": x.drill.steps[s.variant], "what": "done", "text": d.typed})
	return d
}

type exercisePage struct {
	Open     int
	Timeline []struct{ Text string }
	Drill    struct {
		Organiser reference
		Ended     time.Time
		MayEnd    bool
	}
}

// drillKeepsItsCourse requires every tick, and the end at the time of the click. A major incident may have ended the drill before.
func (x *trial) drillKeepsItsCourse() {
	if x.drill.event == "" {
		return
	}
	open := len(x.drill.steps)
	for i := range x.drill.steps {
		if slices.ContainsFunc(x.deeds, func(d *deed) bool { return d.record == x.drill.event && d.values["step"] == i }) {
			open--
		}
	}
	for person, device := range x.devices {
		page := apptest.Get[exercisePage](x.t, device, x.drill.page())
		for _, d := range x.deedsWhere(func(d *deed) bool { return d.record == x.drill.event && d.typed != "" }) {
			if strings.Count(fmt.Sprint(page.Timeline), d.typed) != 1 {
				x.violate("the timeline does not show it to %s once: %v", names[person], d)
			}
		}
		ended := page.Drill.Ended.Truncate(time.Second)
		isOvertaken := len(x.declarations) > 0 && !ended.IsZero() && (x.drill.ended.IsZero() || ended.Before(x.drill.ended))
		if page.Open != open || page.Drill.Organiser.ID != x.people[x.drill.organiser] || !ended.Equal(x.drill.ended) && !isOvertaken {
			x.violate("%s sees the exercise as %+v, want %d open steps and the end at %v", names[person], page, open, x.drill.ended)
		}
	}
}
