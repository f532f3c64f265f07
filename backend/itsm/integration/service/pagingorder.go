package service

import (
	"context"
	"slices"
	"time"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/integration/channel"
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
