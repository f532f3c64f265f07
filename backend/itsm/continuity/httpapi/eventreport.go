package httpapi

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/app/api"
	"holdfast/backend/engine/trait"
	"holdfast/backend/format/pdf"
	"holdfast/backend/itsm/continuity/plan"
)

// happenings are what a report calls the lines of a timeline and the standings of steps.
var happenings = map[string]string{
	"started": "Started the plan", "attached": "Attached", "ended": "End",
	plan.Begun: "Begun", plan.Done: "Done", plan.Skipped: "Not needed", plan.Reopened: "Opened again",
	plan.Noted: "Note", string(plan.LeftOut): "Not needed", string(plan.Ready): "Not ticked", string(plan.Waiting): "Not ticked",
}

// eventPDF prints the report of an event in place of its fields.
func eventPDF(ctx context.Context, r *api.Reading, in *api.PDFInput, reader api.Localizer) (*huma.StreamResponse, error) {
	return eventReport(ctx, r, &api.LocalizedByID{ByID: in.ByID, Reader: in.Reader}, reader)
}

func eventReport(ctx context.Context, r *api.Reading, in *api.LocalizedByID, reader api.Localizer) (*huma.StreamResponse, error) {
	event, err := findEvent(ctx, r, in.ID)
	if err != nil {
		return nil, err
	}
	view, first := eventView(r, event), event.Records[0]
	view.Timeline = timeline(r, event)
	title, occasion := first.Shown(trait.FieldTitle).AsText(), "Report of an exercise"
	if view.Real {
		occasion = "Report of an emergency"
	}
	letter, err := r.Letterhead(r.NumberOf(first)+" "+title, "", reader)
	if err != nil {
		return nil, err
	}
	p := pdf.New(letter)
	p.Title(reader.Translate(occasion)+" "+r.NumberOf(first), title)
	outcomeOnPaper(p, event, &view, reader)
	delaysOnPaper(p, &view, reader)
	var results []string
	for _, state := range event.Records {
		if result := state.Shown(plan.FieldResult).AsText(); result != "" && !slices.Contains(results, result) {
			results = append(results, result)
			p.Heading(reader.Translate("Result and lessons"))
			p.Markdown(result, true)
		}
	}
	if err := r.PrintTasks(p, first, reader); err != nil {
		return nil, err
	}
	stepsOnPaper(p, &view, reader)
	p.Heading(reader.Translate("Timeline"))
	for _, line := range view.Timeline {
		step := ""
		if line.Step > 0 {
			step = view.Steps[line.Step-1].numbered()
		}
		what, entered := api.JoinNonEmpty(": ", reader.Translate(happenings[line.What]), step), reader.Labelled("Entered by", line.EnteredBy.TitleOrEmpty())
		p.Text(api.JoinNonEmpty(" · ", reader.TimeOfDay(&line.At, view.Start), line.By.TitleOrEmpty(), what, line.Answer, line.Text, entered))
	}
	return api.DownloadPDF(letter.Title, p)
}

func (step *CourseStep) numbered() string { return strconv.Itoa(step.Number) + ". " + step.Title }

// against holds a time against its objective.
func against(s api.Localizer, actual, objective int) string {
	if actual > objective {
		return fmt.Sprintf(s.Translate("%s, missed by %s"), s.Minutes(objective), s.Minutes(actual-objective))
	}
	return fmt.Sprintf(s.Translate("%s, reached"), s.Minutes(objective))
}

func againstRTO(s api.Localizer, actual, rto int) string {
	if rto == 0 {
		return "–"
	}
	return against(s, actual, rto)
}

func outcomeOnPaper(p *pdf.Paper, event *plan.Event, view *EventView, reader api.Localizer) {
	facts := []pdf.Field{{Name: reader.Translate("Start"), Value: reader.DateTime(view.Start)}, {Name: reader.Translate("End"), Value: reader.TimeOfDay(&view.Ended, time.Time{})}}
	switch {
	case view.Ended.IsZero():
		p.Text(reader.Translate("It still runs: what is not done yet is a forecast."))
	case plan.CalledOff(event.Records):
		p.Text(reader.Translate("It was called off."))
		p.Fields(facts)
		return
	}
	facts = append(facts,
		pdf.Field{Name: reader.Translate("Back after"), Value: reader.Minutes(view.Recovery)},
		pdf.Field{Name: reader.Translate("Objective"), Value: againstRTO(reader, view.Recovery, view.RTO)},
	)
	if view.DataLost != nil {
		facts = append(facts, pdf.Field{Name: reader.Translate("Data lost"), Value: reader.Minutes(*view.DataLost)})
		facts = append(facts, pdf.Field{Name: reader.Translate("Last copy"), Value: reader.DateTime(event.LastCopy)})
	}
	p.Fields(facts)
	services := reader.NewTable("Service", "Back after", "RTO", "RPO")
	for _, one := range view.Services {
		rpo := "–"
		if one.RPO != nil && view.DataLost != nil {
			rpo = against(reader, *view.DataLost, *one.RPO)
		}
		services.Rows = append(services.Rows, []string{one.Service.Title, reader.Minutes(one.Back), againstRTO(reader, one.Back, one.RTO), rpo})
	}
	if len(services.Rows) > 0 {
		p.Table(services)
	}
}

func delaysOnPaper(p *pdf.Paper, view *EventView, reader api.Localizer) {
	late := reader.NewTable("Step", "Who", "Late by", "Lay waiting", "What was noted")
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
		waited := reader.Duration(int64(max(step.Begin-step.Ready, 0)))
		late.Rows = append(late.Rows, []string{step.numbered(), api.JoinTitles(step.People), reader.Minutes(step.Late), waited, api.JoinNonEmpty("\n", noted...)})
	}
	if len(late.Rows) > 0 {
		p.Heading(reader.Translate("What was late, and why"))
		p.Table(late)
	}
}

func stepsOnPaper(p *pdf.Paper, view *EventView, reader api.Localizer) {
	steps := reader.NewTable("Step", "Who", "Status", "Planned", "Took", "Done after")
	for _, step := range view.Steps {
		standing := api.JoinNonEmpty(": ", reader.Translate(happenings[step.Standing]), strings.Join(step.Given, " / "))
		row := []string{step.numbered(), api.JoinTitles(step.People), standing, reader.Minutes(step.Minutes)}
		if step.Standing == string(plan.Finished) {
			row = append(row, reader.Minutes(step.End-step.Begin), reader.Minutes(step.End))
		}
		steps.Rows = append(steps.Rows, row)
	}
	p.Heading(reader.Translate("Steps"))
	p.Table(steps)
}
