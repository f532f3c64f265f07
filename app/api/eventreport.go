package api

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/backend/engine/trait"
	"holdfast/backend/format/pdf"
	"holdfast/backend/itsm/continuity/plan"
)

type eventReportInput struct {
	ByID
	Reader
}

// happenings are what a report calls the lines of a timeline and the standings of steps.
var happenings = map[string]string{
	"started": "Started the plan", "attached": "Attached", "ended": "End",
	plan.Begun: "Begun", plan.Done: "Done", plan.Skipped: "Not needed", plan.Reopened: "Opened again",
	plan.Noted: "Note", string(plan.LeftOut): "Not needed", string(plan.Ready): "Not ticked", string(plan.Waiting): "Not ticked",
}

func (r *reading) eventReport(ctx context.Context, in *eventReportInput, reader speech) (*huma.StreamResponse, error) {
	event, err := r.findEvent(ctx, in.ID)
	if err != nil {
		return nil, err
	}
	view, first := r.event(event), event.Records[0]
	view.Timeline = r.timeline(event)
	title, occasion := first.Shown(trait.FieldTitle).AsText(), "Report of an exercise"
	if view.Real {
		occasion = "Report of an emergency"
	}
	letter, err := r.letter(r.numberOf(first)+" "+title, "", reader)
	if err != nil {
		return nil, err
	}
	p := pdf.New(letter)
	p.Title(reader.say(occasion)+" "+r.numberOf(first), title)
	outcomeOnPaper(p, event, &view, reader)
	delaysOnPaper(p, &view, reader)
	var results []string
	for _, state := range event.Records {
		if result := state.Shown(plan.FieldResult).AsText(); result != "" && !slices.Contains(results, result) {
			results = append(results, result)
			p.Heading(reader.say("Result and lessons"))
			p.Markdown(result, true)
		}
	}
	if err := r.tasksOnPaper(p, first, reader); err != nil {
		return nil, err
	}
	stepsOnPaper(p, &view, reader)
	p.Heading(reader.say("Timeline"))
	for _, line := range view.Timeline {
		step := ""
		if line.Step > 0 {
			step = view.Steps[line.Step-1].numbered()
		}
		what, entered := joinFilled(": ", reader.say(happenings[line.What]), step), reader.fact("Entered by", line.EnteredBy.name())
		p.Text(joinFilled(" · ", reader.clock(&line.At, view.Start), line.By.name(), what, line.Answer, line.Text, entered))
	}
	return printed(letter.Title, p)
}

func (step *CourseStep) numbered() string { return strconv.Itoa(step.Number) + ". " + step.Title }

// minutes is span for what may well take no time.
func (s speech) minutes(minutes int) string {
	if minutes == 0 {
		return "0 min"
	}
	return s.span(int64(minutes))
}

// against holds a time against its objective.
func (s speech) against(actual, objective int) string {
	if actual > objective {
		return fmt.Sprintf(s.say("%s, missed by %s"), s.minutes(objective), s.minutes(actual-objective))
	}
	return fmt.Sprintf(s.say("%s, reached"), s.minutes(objective))
}

func (s speech) againstRTO(actual, rto int) string {
	if rto == 0 {
		return "–"
	}
	return s.against(actual, rto)
}

func outcomeOnPaper(p *pdf.Paper, event *plan.Event, view *EventView, reader speech) {
	facts := []pdf.Field{{Name: reader.say("Start"), Value: reader.moment(view.Start)}, {Name: reader.say("End"), Value: reader.clock(&view.Ended, time.Time{})}}
	switch {
	case view.Ended.IsZero():
		p.Text(reader.say("It still runs: what is not done yet is a forecast."))
	case plan.CalledOff(event.Records):
		p.Text(reader.say("It was called off."))
		p.Fields(facts)
		return
	}
	facts = append(facts,
		pdf.Field{Name: reader.say("Back after"), Value: reader.minutes(view.Recovery)},
		pdf.Field{Name: reader.say("Objective"), Value: reader.againstRTO(view.Recovery, view.RTO)},
	)
	if view.DataLost != nil {
		facts = append(facts, pdf.Field{Name: reader.say("Data lost"), Value: reader.minutes(*view.DataLost)})
		facts = append(facts, pdf.Field{Name: reader.say("Last copy"), Value: reader.moment(event.LastCopy)})
	}
	p.Fields(facts)
	services := reader.table("Service", "Back after", "RTO", "RPO")
	for _, one := range view.Services {
		rpo := "–"
		if one.RPO != nil && view.DataLost != nil {
			rpo = reader.against(*view.DataLost, *one.RPO)
		}
		services.Rows = append(services.Rows, []string{one.Service.Title, reader.minutes(one.Back), reader.againstRTO(one.Back, one.RTO), rpo})
	}
	if len(services.Rows) > 0 {
		p.Table(services)
	}
}

func delaysOnPaper(p *pdf.Paper, view *EventView, reader speech) {
	late := reader.table("Step", "Who", "Late by", "Lay waiting", "What was noted")
	for _, step := range view.Steps {
		if step.Late == 0 {
			continue
		}
		var noted []string
		for _, line := range view.Timeline {
			if line.Step == step.Number {
				noted = append(noted, line.Text)
			}
		}
		waited := reader.span(int64(max(step.Begin-step.Ready, 0)))
		late.Rows = append(late.Rows, []string{step.numbered(), titlesOf(step.People), reader.minutes(step.Late), waited, joinFilled("\n", noted...)})
	}
	if len(late.Rows) > 0 {
		p.Heading(reader.say("What was late, and why"))
		p.Table(late)
	}
}

func stepsOnPaper(p *pdf.Paper, view *EventView, reader speech) {
	steps := reader.table("Step", "Who", "Status", "Planned", "Took", "Done after")
	for _, step := range view.Steps {
		standing := joinFilled(": ", reader.say(happenings[step.Standing]), strings.Join(step.Given, " / "))
		row := []string{step.numbered(), titlesOf(step.People), standing, reader.minutes(step.Minutes)}
		if step.Standing == string(plan.Finished) {
			row = append(row, reader.minutes(step.End-step.Begin), reader.minutes(step.End))
		}
		steps.Rows = append(steps.Rows, row)
	}
	p.Heading(reader.say("Steps"))
	p.Table(steps)
}
