package service

import (
	"context"
	"slices"
	"strconv"
	"strings"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/trait"
	"holdfast/backend/format/pdf"
	"holdfast/backend/itsm/continuity/plan"
	"holdfast/backend/site"
	"holdfast/backend/site/print"
)

// eventLabels maps timeline entries and step statuses to their labels in a report.
var eventLabels = map[string]i18n.Text{
	"started": i18n.T("continuity.planActivated", "Plan activated"), "attached": i18n.T("continuity.attached", "Attached"),
	"ended":    i18n.T("continuity.end", "End"),
	plan.Begun: i18n.T("continuity.started", "Started"), plan.Done: i18n.T("continuity.done", "Done"),
	plan.Skipped: i18n.T("continuity.skipped", "Skipped"), plan.Reopened: i18n.T("continuity.reopened", "Reopened"),
	plan.Noted: i18n.T("continuity.note", "Note"), string(plan.LeftOut): i18n.T("continuity.notNeeded", "Not needed"),
	string(plan.Ready):   i18n.T("continuity.notCompleted", "Not completed"),
	string(plan.Waiting): i18n.T("continuity.notCompleted", "Not completed"),
}

// EventPDF returns a PDF report of an exercise or emergency: its outcome against the objectives, delays, lessons, tasks, steps and
// timeline.
func EventPDF(ctx context.Context, r *site.ReadContext, id string, localizer site.Localizer) (string, *pdf.Document, error) {
	event, err := findEvent(ctx, r, id)
	if err != nil {
		return "", nil, err
	}
	r = r.WhenFinished(plan.LeadingRecord(event.Records))
	view, first := buildEventView(r, event), event.Records[0]
	view.Timeline, view.Drill = eventTimeline(r, event), eventDrill(r, event)
	title, occasion := first.Shown(trait.FieldTitle).AsText(), i18n.T("continuity.exerciseReport", "Exercise report")
	if view.Real {
		occasion = i18n.T("continuity.emergencyReport", "Emergency report")
	}
	letter, err := print.For(r.Services).Letterhead(r.NumberOf(first)+" "+title, "", localizer)
	if err != nil {
		return "", nil, err
	}
	p := pdf.New(letter)
	p.Title(localizer.Text(occasion)+" "+r.NumberOf(first), title)
	printOutcome(p, event, &view, localizer)
	printDrill(p, view.Drill, localizer)
	printDelays(p, &view, localizer)
	var results []string
	for _, state := range event.Records {
		if result := state.Shown(plan.FieldResult).AsText(); result != "" && !slices.Contains(results, result) {
			results = append(results, result)
			p.Heading(localizer.Text(i18n.T("continuity.lessons", "Outcome and lessons learnt")))
			p.Markdown(result, true)
		}
	}
	if err := print.For(r.Services).Tasks(p, first, localizer); err != nil {
		return "", nil, err
	}
	printSteps(p, &view, localizer)
	p.Heading(localizer.Text(i18n.T("continuity.timeline", "Timeline")))
	for _, line := range view.Timeline {
		step := ""
		if line.Step > 0 {
			step = view.Steps[line.Step-1].numberedTitle()
		}
		what, entered := site.JoinNonEmpty(": ", localizer.Text(eventLabels[line.What]), step),
			localizer.Labelled(i18n.T("continuity.enteredBy", "Entered by"), line.EnteredBy.TitleOrEmpty())
		p.Text(site.JoinNonEmpty(
			" · ", localizer.TimeOfDay(&line.At, view.Start), line.By.TitleOrEmpty(), what, line.Answer, line.Text, entered,
		))
	}
	return letter.Title, p, nil
}

// numberedTitle returns the step's title after its number, as in "3. Restore the database".
func (step *RecoveryStep) numberedTitle() string {
	return strconv.Itoa(step.Number) + ". " + step.Title
}

// compareWithObjective describes whether a duration met its objective. Both are in minutes.
func compareWithObjective(localizer site.Localizer, actual, objective int) string {
	if actual > objective {
		return localizer.Text(i18n.T(
			"continuity.objectiveMissed", "{{.objective}}, missed by {{.excess}}", "objective", localizer.Minutes(objective), "excess",
			localizer.Minutes(actual-objective),
		))
	}
	return localizer.Text(i18n.T("continuity.objectiveMet", "{{.objective}}, met", "objective", localizer.Minutes(objective)))
}

// describeRecovery returns a recovery time and whether it met the RTO, both given in minutes. A recovery that is not proven meets no RTO,
// and has a time only as the forecast of an event in progress.
func describeRecovery(localizer site.Localizer, view *EventView, actual, rto int, isProven bool) (duration, verdict string) {
	duration, verdict = "–", "–"
	if isProven || view.Ended.IsZero() {
		duration = localizer.Minutes(actual)
	}
	if rto > 0 && isProven {
		verdict = compareWithObjective(localizer, actual, rto)
	} else if rto > 0 {
		verdict = localizer.Text(i18n.T(
			"continuity.objectiveUnproven", "{{.objective}}, not demonstrated", "objective", localizer.Minutes(rto),
		))
	}
	return duration, verdict
}

// printOutcome prints an event's times and data loss, and compares each service's recovery with its RTO and RPO. For a cancelled event,
// it prints only the start and end.
func printOutcome(p *pdf.Document, event *plan.Event, view *EventView, localizer site.Localizer) {
	facts := []pdf.Field{
		{Name: localizer.Text(i18n.T("continuity.start", "Start")), Value: localizer.DateTime(view.Start)},
		{Name: localizer.Text(i18n.T("continuity.end", "End")), Value: localizer.TimeOfDay(&view.Ended, time.Time{})},
	}
	switch {
	case view.Ended.IsZero():
		p.Text(localizer.Text(i18n.T(
			"continuity.eventOngoing", "The event is still in progress. Times of unfinished steps are forecasts.",
		)))
	case plan.IsCancelled(event.Records):
		p.Text(localizer.Text(i18n.T("continuity.eventCancelled", "The event was cancelled.")))
		p.Fields(facts)
		return
	}
	if !view.Shortfall.IsZero() {
		p.Text(localizer.Text(view.Shortfall))
	}
	if view.Drill != nil && !view.Drill.Finding.IsZero() {
		p.Text(localizer.Text(view.Drill.Finding))
	}
	duration, verdict := describeRecovery(localizer, view, view.Recovery, view.RTO, view.Shortfall.IsZero())
	facts = append(facts,
		pdf.Field{Name: localizer.Text(i18n.T("continuity.recoveryTime", "Recovery time")), Value: duration},
		pdf.Field{Name: localizer.Text(i18n.T("continuity.rto", "RTO")), Value: verdict},
	)
	if view.DataLost != nil {
		facts = append(facts, pdf.Field{
			Name: localizer.Text(i18n.T("continuity.dataLoss", "Data loss")), Value: localizer.Minutes(*view.DataLost),
		})
		facts = append(facts, pdf.Field{
			Name: localizer.Text(i18n.T("continuity.lastBackup", "Last backup")), Value: localizer.DateTime(event.LastBackup),
		})
	}
	p.Fields(facts)
	services := localizer.NewTable(
		i18n.T("continuity.service", "Service"), i18n.T("continuity.recoveryTime", "Recovery time"), i18n.T("continuity.rto", "RTO"),
		i18n.T("continuity.rpo", "RPO"),
	)
	for _, recovery := range view.Services {
		rpo := "–"
		if recovery.RPO != nil && view.DataLost != nil {
			rpo = compareWithObjective(localizer, *view.DataLost, *recovery.RPO)
		}
		duration, verdict := describeRecovery(localizer, view, recovery.Back, recovery.RTO, !recovery.Unproven)
		services.Rows = append(services.Rows, []string{recovery.Service.Title, duration, verdict, rpo})
	}
	if len(services.Rows) > 0 {
		p.Table(services)
	}
}

// printDelays prints a table of the steps that were late, with their timeline notes. It prints nothing if none was late.
func printDelays(p *pdf.Document, view *EventView, localizer site.Localizer) {
	late := localizer.NewTable(
		i18n.T("continuity.step", "Step"), i18n.T("continuity.responsible", "Responsible"), i18n.T("continuity.delay", "Delay"),
		i18n.T("continuity.waitingTime", "Waiting time"), i18n.T("continuity.notes", "Notes"),
	)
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
		waited := localizer.Duration(int64(max(step.Begin-step.Ready, 0)))
		late.Rows = append(late.Rows, []string{
			step.numberedTitle(), site.JoinTitles(step.People), localizer.Minutes(step.Late), waited, site.JoinNonEmpty("\n", noted...),
		})
	}
	if len(late.Rows) > 0 {
		p.Heading(localizer.Text(i18n.T("continuity.delays", "Delays and their causes")))
		p.Table(late)
	}
}

// printSteps prints a table of an event's steps with their people, status, and planned and actual durations.
func printSteps(p *pdf.Document, view *EventView, localizer site.Localizer) {
	steps := localizer.NewTable(
		i18n.T("continuity.step", "Step"), i18n.T("continuity.responsible", "Responsible"), i18n.T("continuity.status", "Status"),
		i18n.T("continuity.planned", "Planned"), i18n.T("continuity.actual", "Actual"),
		i18n.T("continuity.completedAfter", "Completed after"),
	)
	for _, step := range view.Steps {
		status := site.JoinNonEmpty(": ", localizer.Text(eventLabels[step.Status]), strings.Join(step.Given, " / "))
		row := []string{step.numberedTitle(), site.JoinTitles(step.People), status, localizer.Minutes(step.Minutes)}
		if step.Status == string(plan.Finished) {
			row = append(row, localizer.Minutes(step.End-step.Begin), localizer.Minutes(step.End))
		}
		steps.Rows = append(steps.Rows, row)
	}
	p.Heading(localizer.Text(i18n.T("continuity.steps", "Steps")))
	p.Table(steps)
}
