package service

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/paging/channel"
	"holdfast/backend/site"
)

// PagingStep is one channel in the order in which a person is paged.
type PagingStep struct {
	Channel      string `json:"channel" doc:"the channel's id"`
	Address      string `json:"address" maxLength:"254" doc:"empty for the default address"`
	AfterMinutes int    `json:"afterMinutes" minimum:"0" maximum:"240" doc:"counted from the page; not less than in the step before"`
}

// PagingOrder is a person's chosen order, what it comes to, and the channels that they can choose from.
type PagingOrder struct {
	Steps     []PagingStep    `json:"steps"`
	Effective []PagingStep    `json:"effective" doc:"the steps that apply now, with their addresses"`
	Channels  []PagingChannel `json:"channels"`
}

// PagingChannel is a channel that a person can choose.
type PagingChannel struct {
	ID             string `json:"id"`
	Name           string `json:"name"`
	Type           string `json:"type" enum:"twilio_sms,twilio_voice,http_sms,http_voice,modem,ntfy,slack,teams,mattermost,smtp"`
	DefaultAddress string `json:"defaultAddress"`
}

// GetPagingOrder returns the channels, addresses and delays by which the user has chosen to be paged, the steps that apply in effect, and
// the channels that they can choose from.
func GetPagingOrder(ctx context.Context, r *site.ReadContext) (PagingOrder, error) {
	me, err := r.Find(ctx, identity.Person, r.Actor.Person.String())
	if err != nil {
		return PagingOrder{}, err
	}
	all := r.Cache.Find(channel.Kind, nil)
	chosen := slices.DeleteFunc(channel.ChosenRoutes(me), func(route channel.Route) bool {
		return !slices.ContainsFunc(all, func(state *record.State) bool { return state.ID == route.Channel })
	})
	order := PagingOrder{
		Steps: pagingSteps(chosen), Effective: pagingSteps(channel.RoutesOf(me, channel.Active(all))), Channels: []PagingChannel{},
	}
	for _, state := range all {
		c := channel.ConfigOf(state)
		order.Channels = append(order.Channels, PagingChannel{c.ID.String(), c.Name, string(c.Type), channel.DefaultAddress(me, c)})
	}
	return order, nil
}

// pagingSteps converts a person's paging routes to their API form, with delays in whole minutes. The result is never nil.
func pagingSteps(routes []channel.Route) []PagingStep {
	steps := []PagingStep{}
	for _, route := range routes {
		steps = append(steps, PagingStep{route.Channel.String(), route.Address, int(route.After / time.Minute)})
	}
	return steps
}

// PagingSteps is a person's chosen order. Without steps, the default order applies.
type PagingSteps struct {
	Steps []PagingStep `json:"steps" maxItems:"10"`
}

// SetPagingOrder saves the channels, addresses and delays by which the user is paged, and returns them. It fails if a channel is unknown, a
// step has no valid address, or a delay is shorter than the one before it.
func SetPagingOrder(ctx context.Context, r *site.ReadContext, in *PagingSteps) (PagingSteps, error) {
	me, err := r.Find(ctx, identity.Person, r.Actor.Person.String())
	if err != nil {
		return *in, err
	}
	var routes []channel.Route
	for i, step := range in.Steps {
		state, err := r.Find(ctx, channel.Kind, step.Channel)
		if err != nil {
			return *in, err
		}
		c, address := channel.ConfigOf(state), strings.TrimSpace(step.Address)
		var problem i18n.Text
		if _, err := c.Type.ParseAddress(cmp.Or(address, channel.DefaultAddress(me, c))); err != nil {
			problem = fault.MessageOf(err)
		} else if i > 0 && step.AfterMinutes < in.Steps[i-1].AfterMinutes {
			problem = i18n.T("channel.delayOutOfOrder", "Enter a delay that is at least as long as that of the step before.")
		}
		if !problem.IsZero() {
			return *in, fault.New(fault.Invalid, "api.setPagingOrder", i18n.T(
				"channel.invalidStep", "Step {{.number}}: {{.problem}}", "number", i+1, "problem", problem,
			))
		}
		routes = append(routes, channel.Route{Channel: c.ID, Address: address, After: time.Duration(step.AfterMinutes) * time.Minute})
	}
	_, err = r.Edit(ctx, me.ID, "edit", me.SetMutation(identity.FieldPageChannels, channel.EncodeRoutes(routes)))
	return *in, err
}
