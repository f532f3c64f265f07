package service

import (
	"context"
	"net/http"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/itsm/access"
	"holdfast/backend/remote"
	"holdfast/backend/site"
)

// PortalStatus says whether this device reaches the portal at its public address.
type PortalStatus struct {
	ID          string    `json:"id,omitempty" doc:"the active portal; omitted if there is none"`
	Address     string    `json:"address,omitempty"`
	IsReachable bool      `json:"reachable"`
	Advice      i18n.Text `json:"advice,omitzero" doc:"what is wrong, and what to do"`
}

// CheckPortal requests the active portal's first page as a requester's browser would.
func CheckPortal(ctx context.Context, r *site.ReadContext) (PortalStatus, error) {
	portal := ActivePortal(r.Cache)
	if portal == nil {
		return PortalStatus{}, nil
	}
	status := PortalStatus{ID: portal.ID.String(), Address: access.PortalAddress(portal)}
	if status.Address == "" {
		status.Advice = i18n.T("access.portalWithoutAddress", "Enter the address at which requesters reach the gateway of a sync node.")
		return status, nil
	}
	status.Advice = requestPortal(ctx, status.Address)
	status.IsReachable = status.Advice.IsZero()
	return status, nil
}

// requestPortal returns what is wrong with the portal at an address, or the empty text.
func requestPortal(ctx context.Context, address string) i18n.Text {
	advice := i18n.T(
		"access.portalAdvice",
		"The address must lead to the gateway of a sync node, which runs on a server with --gateway. See “Portal” in the manual.",
	)
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, address, nil)
	if err != nil {
		return advice
	}
	response, err := remote.Trust{}.Client().Do(request)
	if err != nil {
		return i18n.Join(" ", fault.MessageOf(remote.NetworkFault(err)), advice)
	}
	defer response.Body.Close()
	if response.StatusCode >= http.StatusBadRequest || response.Header.Get(access.PortalHeader) == "" {
		return i18n.Join(" ", i18n.T(
			"access.portalOtherAnswer", "A server answers at this address (status {{.status}}), but not with the portal.", "status",
			response.StatusCode,
		), advice)
	}
	return i18n.Text{}
}
