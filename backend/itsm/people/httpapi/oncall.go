package httpapi

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/app/api"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/format/icalendar"
	"holdfast/backend/itsm/people/rota"
	peopleservice "holdfast/backend/itsm/people/service"
	"holdfast/backend/service/sla"
)

// OnCall says who is on call in the coming four weeks.
type OnCall struct {
	Rotas    []RotaView  `json:"rotas"`
	Gaps     []ShiftView `json:"gaps" doc:"periods in which nobody is on call"`
	Overlaps []ShiftView `json:"overlaps" doc:"periods in which several schedules have somebody on call"`
}

// RotaView is one rota.
type RotaView struct {
	Rota   api.RecordSummary `json:"rota"`
	Zone   string            `json:"zone" doc:"the effective time zone; UTC if the schedule's is unknown"`
	Chain  []api.Ref         `json:"chain" doc:"the current escalation order"`
	Shifts []ShiftView       `json:"shifts"`

	Members   []api.Ref  `json:"members" doc:"the active members in rotation order, as last edited"`
	ChangesAt *time.Time `json:"changesAt,omitempty" doc:"the future handover from which the last edit applies"`
}

// ShiftView is a time on call.
type ShiftView struct {
	Person *api.Ref  `json:"person,omitempty"`
	Start  time.Time `json:"start"`
	End    time.Time `json:"end"`
}

// OnCallCalendarPath is the path of the iCalendar feed of all shifts.
const OnCallCalendarPath = "/on-call.ics"

type rotationOrderInput struct {
	api.ByID
	Body struct {
		Members []string `json:"members" minItems:"1" doc:"the members' ids; omitted members follow in their current order"`
	}
}

// registerOnCall adds the routes that return who is on call, set a rotation's order, and export the shifts as iCalendar.
func (s routes) registerOnCall(router *api.Router) {
	api.Handle(
		router, http.MethodGet, "/on-call", "on-call", "List the on-call schedules and their shifts",
		api.WithReadContext(s.Server, getOnCall),
	)
	api.Handle(router, http.MethodPut, "/on-call/{id}/order", "set-rota-order", "Set the rotation order of an on-call schedule",
		api.WithReadContext(s.Server, setRotationOrder))
	api.HandleDownload(
		router, OnCallCalendarPath, "on-call-calendar", "Download the shifts from one month ago to six months ahead", "text/calendar",
		api.WithDocument(s.Server, onCallCalendar),
	)
}

// getOnCall returns the on-call shifts of all rotas for the next 28 days, with their gaps and overlaps.
func getOnCall(_ context.Context, r *api.ReadContext, _ *api.None) (OnCall, error) {
	return OnCallBetween(r, r.AsOf, r.AsOf.AddDate(0, 0, 28)), nil
}

// OnCallBetween returns each rota's shifts in a period, with its members and current escalation chain, and the gaps and overlaps across
// all rotas.
func OnCallBetween(r *api.ReadContext, from, to time.Time) OnCall {
	view := OnCall{Rotas: []RotaView{}}
	var all []rota.Shift
	for _, state := range r.Cache.Find(rota.Kind, nil) {
		rotation := peopleservice.RotaOf(r.Cache, state, r.AsOf)
		latest := rotation.Latest()
		entry := RotaView{
			Rota: r.RecordSummary(state.ID), Zone: latest.First.Location().String(), Chain: []api.Ref{}, Shifts: []ShiftView{},
			Members: []api.Ref{},
		}
		for _, person := range latest.Members {
			entry.Members = append(entry.Members, *r.Ref(person))
		}
		if latest.From.After(r.AsOf) {
			entry.ChangesAt = &latest.From
		}
		for _, person := range rotation.EscalationChain(r.AsOf) {
			entry.Chain = append(entry.Chain, *r.Ref(person))
		}
		for _, shift := range rotation.Shifts(from, to) {
			all, entry.Shifts = append(all, shift), append(entry.Shifts, ShiftView{r.Ref(shift.Person), shift.From, shift.To})
		}
		view.Rotas = append(view.Rotas, entry)
	}
	gaps, overlaps := rota.GapsAndOverlaps(all, from, to)
	view.Gaps, view.Overlaps = spanViews(gaps), spanViews(overlaps)
	return view
}

// setRotationOrder saves the order in which a rota's members take shifts. It fails with fault.Invalid for a non-member or a repeated
// member.
func setRotationOrder(ctx context.Context, r *api.ReadContext, in *rotationOrderInput) (api.RecordView, error) {
	state, err := r.Find(ctx, rota.Kind, in.ID)
	if err != nil {
		return api.RecordView{}, err
	}
	order, err := api.ParseIDs(in.Body.Members)
	if err != nil {
		return api.RecordView{}, err
	}
	for i, id := range order {
		if !slices.Contains(state.Refs(identity.FieldMembers), id) || slices.Contains(order[:i], id) {
			return api.RecordView{}, fault.New(
				fault.Invalid, "api.setRotationOrder",
				i18n.T(
					"people.invalidRotationOrder",
					"The rotation order can contain only members of the on-call schedule, and each member only once.",
				),
			)
		}
	}
	edit := desk.Intent{Record: state.ID, Mutations: []record.Mutation{state.SetMutation(rota.FieldOrder, rota.EncodeOrder(order))}}
	return r.RecordResponse(r.Desk.Edit(ctx, r.Actor, edit))
}

// describeRotationOrder returns the names of the members in a value of rota.FieldOrder. It reports false for any other field.
func describeRotationOrder(v *api.Services, field string, value record.Value) (i18n.Text, bool) {
	if field != rota.FieldOrder {
		return i18n.Text{}, false
	}
	var names []string
	for _, id := range rota.DecodeOrder(value) {
		names = append(names, v.Desk.NameOf(id))
	}
	return i18n.Verbatim(strings.Join(names, ", ")), true
}

// spanViews converts time spans to shifts without a person.
func spanViews(spans []sla.Span) []ShiftView {
	views := []ShiftView{}
	for _, span := range spans {
		views = append(views, ShiftView{Start: span.From, End: span.To})
	}
	return views
}

// onCallCalendar returns an iCalendar feed of all on-call shifts from a month ago to six months ahead.
func onCallCalendar(_ context.Context, r *api.ReadContext, _ *api.LocaleParams, localizer api.Localizer) (*huma.StreamResponse, error) {
	var events []icalendar.Event
	for _, view := range OnCallBetween(r, r.AsOf.AddDate(0, -1, 0), r.AsOf.AddDate(0, 6, 0)).Rotas {
		for _, shift := range view.Shifts {
			events = append(events, icalendar.Event{
				UID: fmt.Sprintf("%s-%d", view.Rota.ID, shift.Start.Unix()), Summary: view.Rota.Title + ": " + shift.Person.TitleOrEmpty(),
				Status: icalendar.Confirmed, From: shift.Start, To: shift.End, Changed: r.AsOf,
			})
		}
	}
	return api.Download("text/calendar", "on-call.ics", func(_ context.Context, w io.Writer) error {
		return icalendar.Write(w, localizer.Text(i18n.T("people.onCallCalendar", "On-call")), events)
	}), nil
}
