package service

import (
	"context"
	"slices"
	"strings"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/people/rota"
	"holdfast/backend/service/sla"
	"holdfast/backend/site"
)

// OnCall says who is on call in the coming four weeks.
type OnCall struct {
	Rotas    []RotaView  `json:"rotas"`
	Gaps     []ShiftView `json:"gaps" doc:"periods in which nobody is on call"`
	Overlaps []ShiftView `json:"overlaps" doc:"periods in which several schedules have somebody on call"`
}

// RotaView is one rota.
type RotaView struct {
	Rota   site.RecordSummary `json:"rota"`
	Zone   string             `json:"zone" doc:"the effective time zone; UTC if the schedule's is unknown"`
	Chain  []site.Ref         `json:"chain" doc:"the current escalation order"`
	Shifts []ShiftView        `json:"shifts"`

	Members   []site.Ref `json:"members" doc:"the active members in rotation order, as last edited"`
	ChangesAt *time.Time `json:"changesAt,omitempty" doc:"the future handover from which the last edit applies"`
}

// ShiftView is a time on call.
type ShiftView struct {
	Person *site.Ref `json:"person,omitempty"`
	Start  time.Time `json:"start"`
	End    time.Time `json:"end"`
}

// OnCallCalendarPath is the path of the iCalendar feed of all shifts.
const OnCallCalendarPath = "/on-call.ics"

// GetOnCall returns the on-call shifts of all rotas for the next 28 days, with their gaps and overlaps.
func GetOnCall(_ context.Context, r *site.ReadContext) (OnCall, error) {
	return OnCallBetween(r, r.AsOf, r.AsOf.AddDate(0, 0, 28)), nil
}

// OnCallBetween returns each rota's shifts in a period, with its members and current escalation chain, and the gaps and overlaps across
// all rotas.
func OnCallBetween(r *site.ReadContext, from, to time.Time) OnCall {
	view := OnCall{Rotas: []RotaView{}}
	var all []rota.Shift
	for _, state := range r.Cache.Find(rota.Kind, nil) {
		rotation := RotaOf(r.Cache, state, r.AsOf)
		latest := rotation.Latest()
		entry := RotaView{
			Rota: r.RecordSummary(state.ID), Zone: latest.First.Location().String(), Shifts: []ShiftView{},
			Members: r.Refs(latest.Members), Chain: r.Refs(rotation.EscalationChain(r.AsOf)),
		}
		if latest.From.After(r.AsOf) {
			entry.ChangesAt = &latest.From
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

// describeRotationOrder returns the names of the members in a value of rota.FieldOrder. It reports false for any other field.
func describeRotationOrder(v *site.Services, field string, value record.Value) (i18n.Text, bool) {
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

type RotationOrderInputBody struct {
	Members []string `json:"members" minItems:"1" doc:"the members' ids; omitted members follow in their current order"`
}

// SetRotationOrder saves the order in which a rota's members take shifts. It fails with fault.Invalid for a non-member or a repeated
// member.
func SetRotationOrder(ctx context.Context, r *site.ReadContext, state *record.State, in *RotationOrderInputBody) (site.RecordView, error) {
	order, err := site.ParseIDs(in.Members)
	if err != nil {
		return site.RecordView{}, err
	}
	for i, id := range order {
		if !slices.Contains(state.Refs(identity.FieldMembers), id) || slices.Contains(order[:i], id) {
			return site.RecordView{}, fault.New(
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
