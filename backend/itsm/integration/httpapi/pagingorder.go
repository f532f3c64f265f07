package httpapi

import (
	"cmp"
	"context"
	"strings"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/identity"
	"holdfast/backend/itsm/integration/channel"
	integrationservice "holdfast/backend/itsm/integration/service"
	"holdfast/backend/site"
)

// PagingSteps is a person's chosen order. Without steps, the default order applies.
type PagingSteps struct {
	Steps []integrationservice.PagingStep `json:"steps" maxItems:"10"`
}

// setPagingOrder saves the channels, addresses and delays by which the user is paged, and returns them. It fails if a channel is unknown, a
// step has no valid address, or a delay is shorter than the one before it.
func setPagingOrder(ctx context.Context, r *site.ReadContext, in *PagingSteps) (PagingSteps, error) {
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
