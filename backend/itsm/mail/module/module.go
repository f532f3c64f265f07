// Package module registers email with the program.
package module

import (
	"holdfast/backend/engine/config"
	"holdfast/backend/itsm/area"
	mailapi "holdfast/backend/itsm/mail/httpapi"
	"holdfast/backend/itsm/mail/inbound"
	"holdfast/backend/itsm/mail/mailconfig"
	mailservice "holdfast/backend/itsm/mail/service"
	"holdfast/backend/site"
)

// Module returns everything that the mail area adds to the program.
func Module() area.Module {
	return area.Module{
		Desk:      inbound.Module(),
		API:       mailapi.Module(),
		Extension: site.Extension{Delays: mailservice.ListDelays, Brand: mailservice.BrandLetterhead, Checks: inbound.HeldMailChecks},
		Config:    []config.Section{mailconfig.Section()},
	}
}
