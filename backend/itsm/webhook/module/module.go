// Package module registers webhooks with the program.
package module

import (
	"holdfast/backend/itsm/area"
	webhookservice "holdfast/backend/itsm/webhook/service"
)

// Module returns everything that the webhook area adds to the program.
func Module() area.Module {
	return area.Module{Desk: webhookservice.Module(), Extension: webhookservice.Extension()}
}
