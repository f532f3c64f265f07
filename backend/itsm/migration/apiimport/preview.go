package apiimport

import (
	"cmp"
	"context"
	"io"
	"slices"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/migration"
)

const (
	sampleTickets = 50
	// previewPauseMax is the longest throttling that a preview waits out, because somebody is waiting for it.
	previewPauseMax = 30 * time.Second
)

// preview tests the connection, and saves what would become of the first tickets. It imports nothing.
func (s *session) preview(ctx context.Context, request migration.Request) error {
	preview := migration.Preview{Request: request.ID, Scope: s.settings.Scope()}
	if err := s.readSample(ctx, &preview.Sample); err != nil {
		preview.Error = migration.NewMessage(fault.MessageOf(err))
	}
	slices.SortFunc(preview.Sample.Values, func(a, b migration.ImportedValue) int {
		return cmp.Or(cmp.Compare(b.Field, a.Field), cmp.Compare(a.From, b.From), cmp.Compare(a.To, b.To))
	})
	preview.Sample.Values = slices.Compact(preview.Sample.Values)
	return s.saveProgress(ctx, migration.PreviewJob, preview)
}

func (s *session) waitBriefly(ctx context.Context, pause time.Duration, isThrottled bool) error {
	if isThrottled && pause > previewPauseMax {
		return fault.New(fault.Unavailable, "apiimport.preview", i18n.T(
			"migration.throttled", "The rate limit of {{.tool}} is used up. Try again later.", "tool", migration.ToolName(s.settings.Tool),
		))
	}
	return sleep(ctx, pause)
}

// readSample uses every part of the API that an import needs, so that a missing permission shows now.
func (s *session) readSample(ctx context.Context, sample *migration.ImportSample) (err error) {
	if sample.Total, err = s.connect(ctx, s.waitBriefly); err != nil {
		return err
	}
	var tickets []*migration.Ticket
	for cursor, more := "", true; more; more = cursor != "" && len(tickets) < sampleTickets {
		var page []*migration.Ticket
		if page, cursor, err = s.tool.List(ctx, cursor); err != nil {
			return err
		}
		if tickets = append(tickets, page...); cursor == "" {
			sample.Total = cmp.Or(sample.Total, len(tickets))
		}
	}
	if tickets, err = s.tool.Complete(ctx, tickets[:min(len(tickets), sampleTickets)]); err != nil {
		return err
	}
	if err := s.index(ctx); err != nil {
		return err
	}
	var files []migration.File
	for _, t := range tickets {
		if err := s.addToSample(sample, t); err != nil {
			return err
		}
		files = append(files, t.Files...)
	}
	for _, file := range files[:min(len(files), 3)] { // one lost file does not mean that the permission is missing
		if err = s.tool.Download(ctx, file, func(io.Reader) error { return nil }); err == nil {
			break
		}
	}
	return err
}

func (s *session) addToSample(sample *migration.ImportSample, t *migration.Ticket) error {
	state, err := s.tickets.Find(t)
	if err != nil {
		return err
	}
	sample.Counts.Tickets++
	if !s.tickets.Refusal(t, state).IsZero() {
		sample.Refused++
		return nil
	}
	if state.Kind != "" {
		sample.Existing++
	}
	sample.Counts.Attachments += len(t.Files)
	for _, comment := range t.Comments {
		if comment.IsPublic {
			sample.Counts.Replies++
		} else {
			sample.Counts.Notes++
		}
	}
	addValue := func(field, from, key string) {
		if from != "" {
			sample.Values = append(sample.Values, migration.ImportedValue{
				Field: field, From: from, To: s.node.Services.Label(t.Kind, field, key),
			})
		}
	}
	addValue(trait.FieldStatus, t.Status, s.tickets.StatusKey(t.Kind, t))
	addValue(trait.FieldPriority, t.Priority, s.tickets.ChoiceKey(t.Kind, trait.FieldPriority, t.Priority))
	items, _, err := s.tickets.Items(t, state, nil)
	for _, item := range items {
		if item.IsNew && item.Kind == identity.Person {
			sample.NewPeople++
		} else if item.IsNew && item.Kind == identity.Team {
			sample.NewTeams++
		}
	}
	return err
}
