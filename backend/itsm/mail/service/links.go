package service

import (
	"net/url"

	"holdfast/backend/desk"
	"holdfast/backend/itsm/access"
	accessservice "holdfast/backend/itsm/access/service"
	"holdfast/backend/itsm/connection"
)

// Addresses are the public addresses to which mails link. Each is empty if its service is not set up.
type Addresses struct {
	Portal  string // ends with a slash
	browser string
}

type addressesKey struct{}

// PublicAddresses returns the addresses of the active portal and of browser access. The result is cached in records.
func PublicAddresses(records *desk.RecordCache) Addresses {
	return desk.Memoise(records, addressesKey{}, func() (all Addresses) {
		for _, portal := range records.Find(connection.KindPortal, nil) {
			if connection.IsActive(portal) {
				all.Portal = access.PortalAddress(portal)
				break
			}
		}
		if settings := accessservice.ActiveBrowserAccess(records); settings != nil {
			all.browser = access.BrowserOrigin(settings.Text(connection.FieldURL)).String()
		}
		return all
	})
}

// PortalTicket returns the address of a ticket in the portal, or "".
func (a Addresses) PortalTicket(number string) string {
	if a.Portal == "" {
		return ""
	}
	return a.Portal + "tickets/" + url.PathEscape(number)
}

// ForAgents returns the addresses that open a record in a browser, if there is browser access, and in the desktop application.
func (a Addresses) ForAgents(number string) (browser, app string) {
	if a.browser != "" {
		browser = a.browser + "/open/" + url.PathEscape(number)
	}
	return browser, "holdfast://" + number
}
