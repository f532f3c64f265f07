package channel

import (
	"cmp"
	"slices"
	"strconv"
	"time"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
)

// defaultDelay separates the routes of a person who has chosen none.
const defaultDelay = 2 * time.Minute

// Route is one step in the order in which a person is paged.
type Route struct {
	Channel record.ID
	Address string        // a phone number, topic, email address, or the name to mention in a chat
	After   time.Duration // counted from the moment at which the page is due
}

// RoutesOf returns the channels, addresses and delays by which a person is paged, in their chosen order. It leaves out channels that are
// not among active, and routes without a valid address. If none remains, the person is paged through every SMS channel and then by fallback
// email, two minutes apart, or by voice call if neither is possible. An inactive or nil person has no routes.
func RoutesOf(person *record.State, active []Config) []Route {
	if person == nil || !identity.IsActive(person) {
		return nil
	}
	if chosen := usable(person, ChosenRoutes(person), active); len(chosen) > 0 {
		return chosen
	}
	routes := append(defaultRoutes(person, active, Type.IsSMS), defaultRoutes(person, active, Type.isEmail)...)
	if len(routes) == 0 {
		routes = defaultRoutes(person, active, Type.IsVoice)
	}
	for i := range routes {
		routes[i].After = time.Duration(i) * defaultDelay
	}
	return routes
}

// ReserveRoutes returns the routes to a person's own number or email address through the channels that their routes leave out.
func ReserveRoutes(person *record.State, routes []Route, active []Config) []Route {
	all := defaultRoutes(person, active, func(t Type) bool { return t.IsSMS() || t.IsVoice() || t.isEmail() })
	return slices.DeleteFunc(all, func(reserve Route) bool {
		return slices.ContainsFunc(routes, func(route Route) bool { return route.Channel == reserve.Channel })
	})
}

func (t Type) isEmail() bool { return t == SMTP }

// defaultRoutes returns the usable routes to a person's default addresses through the channels of the wanted types.
func defaultRoutes(person *record.State, active []Config, isWanted func(Type) bool) (routes []Route) {
	for _, c := range active {
		if isWanted(c.Type) {
			routes = append(routes, Route{Channel: c.ID})
		}
	}
	return usable(person, routes, active)
}

// usable returns those of a person's paging routes whose channel is among active and whose address is valid for it. An empty address is
// replaced by the person's default one, and all are normalised for the provider.
func usable(person *record.State, routes []Route, active []Config) (kept []Route) {
	for _, route := range routes {
		at := slices.IndexFunc(active, func(c Config) bool { return c.ID == route.Channel })
		if at < 0 {
			continue
		}
		address, err := active[at].Type.ParseAddress(cmp.Or(route.Address, DefaultAddress(person, active[at])))
		if route.Address = address; err == nil {
			kept = append(kept, route)
		}
	}
	return kept
}

// DefaultAddress returns the address that a channel uses for a person who has entered none: their first number that it can dial,
// their email address, or the ntfy channel's default topic. It is "" for a chat.
func DefaultAddress(person *record.State, c Config) string {
	switch {
	case c.Type.IsSMS() || c.Type.IsVoice():
		numbers := identity.PhoneNumbers(person)
		for _, number := range numbers {
			if _, err := c.Type.ParseAddress(number); err == nil {
				return number
			}
		}
		return cmp.Or(numbers...)
	case c.Type == SMTP:
		return identity.Address(person)
	case c.Type == Ntfy:
		return c.To
	}
	return ""
}

// ChosenRoutes returns the channels, addresses and delays by which a person has chosen to be paged, in order and unchecked. An empty
// address stands for DefaultAddress.
func ChosenRoutes(person *record.State) (routes []Route) {
	stored := person.Shown(identity.FieldPageChannels).AsNamed()
	for i := range len(stored) {
		route := stored[strconv.Itoa(i)].AsNamed()
		after := time.Duration(route["seconds"].AsInteger()) * time.Second
		routes = append(routes, Route{Channel: route["channel"].AsRef(), Address: route["address"].AsText(), After: after})
	}
	return routes
}

// EncodeRoutes returns the value of identity.FieldPageChannels for a person's routes. Delays are stored in whole seconds.
func EncodeRoutes(routes []Route) record.Value {
	stored := map[string]record.Value{}
	for i, route := range routes {
		stored[strconv.Itoa(i)] = record.Named(map[string]record.Value{
			"channel": record.Ref(route.Channel), "address": record.Text(route.Address),
			"seconds": record.Integer(int64(route.After / time.Second)),
		})
	}
	return record.Named(stored)
}
