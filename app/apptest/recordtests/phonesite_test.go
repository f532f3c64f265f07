package recordtests_test

import (
	"context"
	"log/slog"
	"testing"
	"time"

	"github.com/google/uuid"

	"holdfast/app/api"
	"holdfast/app/apptest"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/site"
	"holdfast/backend/site/phone"
	"holdfast/backend/web"
)

// sampleInput is the input of phoneModule's actions.
type sampleInput struct {
	Text string           `json:"text,omitempty"`
	File *phone.PhoneFile `json:"file,omitempty"`
}

// phoneModule uses the phone API as an area does. Its actions do nothing to be idempotent.
var phoneModule = web.Module{
	Routes: func(router *web.Router, _ *web.Server) {
		web.HandlePhoneData(router, "incidents", "List incidents", func(_ context.Context, v *site.Services) (refs []*site.Ref, _ error) {
			for _, state := range v.Desk.Records().Find("incident", nil) {
				refs = append(refs, v.Ref(state.ID))
			}
			return refs, nil
		})
		for name, handle := range map[string]func(context.Context, *site.Services, phone.Action, *sampleInput) error{
			"note": func(ctx context.Context, v *site.Services, a phone.Action, in *sampleInput) error {
				_, err := v.Desk.AddComment(ctx, v.Actor, a.Record, "notes", in.Text, record.ID{})
				return err
			},
			"reply": func(ctx context.Context, v *site.Services, a phone.Action, in *sampleInput) error {
				_, err := v.Desk.AddComment(ctx, v.Actor, a.Record, "replies", in.Text, record.ID{})
				return err
			},
			"restock": func(ctx context.Context, v *site.Services, a phone.Action, _ *sampleInput) error {
				_, err := v.Edit(ctx, a.Record, "edit", record.Mutation{Op: record.OpCount, Field: "quantity", Delta: 1})
				return err
			},
			"report": func(ctx context.Context, v *site.Services, a phone.Action, in *sampleInput) error {
				_, err := v.Desk.Create(ctx, v.Actor, desk.Creation{ID: a.Record, Kind: "incident", Fields: map[string]record.Value{
					"title": record.Text(in.Text), "caller": record.Ref(v.Actor.Person), "channel": record.Text("phone"),
				}})
				return err
			},
			"photo": func(ctx context.Context, v *site.Services, a phone.Action, in *sampleInput) error {
				return phone.Attach(ctx, v, a, *in.File, "", "")
			},
		} {
			web.HandlePhoneAction(router, name, name, handle)
		}
	},
}

// phoneProgram is a program whose only API module is phoneModule.
type phoneProgram struct{ api.Program }

func (p phoneProgram) Services() *site.Services {
	services := p.Program.Services()
	services.Extensions = site.NewExtensions(
		[]site.Extension{{Kinds: map[string]site.Presenter{"incident": {PhoneFields: []string{"status", "title", "description"}}}}},
	)
	return services
}

// phoneAt returns a person's phone that calls phoneModule's routes at a node.
func phoneAt(node *apptest.App, person string) *apptest.Phone {
	routes := api.New(api.Config{
		Program: phoneProgram{node.Program}, Modules: []web.Module{phoneModule}, Log: slog.New(slog.DiscardHandler),
	})
	return &apptest.Phone{App: node.Through(web.ServeAs(routes, site.Principal{Person: uuid.MustParse(person), Channel: site.Phone}))}
}

// phoneSite is a node with a stopped clock, the phone of the technician Tom, and an incident that is an hour old.
type phoneSite struct {
	*apptest.App
	phone         *apptest.Phone
	tom, incident string
}

func newPhoneSite(t *testing.T) phoneSite {
	t.Helper()
	s := phoneSite{App: apptest.New(t, apptest.Frozen())}
	s.tom = readersSite{App: s.App}.addPerson(t, "Tom", "technician")
	s.phone = phoneAt(s.App, s.tom)
	s.incident = s.CreateIncident(t, apptest.Fields{
		"description": "one\n\ntwo\n\nthree", "assignee": s.tom, "service": s.Create(t, "service", apptest.Fields{"title": "Mail"}),
	})
	s.Clock.Advance(time.Hour)
	return s
}

// saw returns what a phone would download of a text field of the incident now.
func (s phoneSite) saw(t *testing.T, field string) phone.SeenValue {
	state := s.CommittedRecord(t, s.incident)
	saw := phone.SeenValue{Value: state.Text(field)}
	for _, edit := range state.SeenIn(field) {
		saw.Seen = append(saw.Seen, edit.String())
	}
	return saw
}

// resolution returns the action that resolves the incident from its present status.
func (s phoneSite) resolution(t *testing.T) apptest.PhoneAction {
	saw := s.saw(t, "status")
	return s.phone.NewAction("transition", s.incident, phone.PhoneTransitionInput{
		From: saw.Value.(string), To: "resolved", Seen: saw.Seen,
		With: apptest.Fields{"resolution_code": "solved", "resolution_text": "New cable"},
	})
}

// committedNotes returns the texts of a record's committed notes.
func committedNotes(t *testing.T, p *apptest.App, id string) (texts []string) {
	for _, item := range p.CommittedRecord(t, id).Fields["notes"].Items {
		texts = append(texts, item.Value.AsNamed()["text"].AsText())
	}
	return texts
}
