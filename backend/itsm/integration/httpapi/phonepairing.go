package httpapi

import (
	"net/http"

	integrationservice "holdfast/backend/itsm/integration/service"
	"holdfast/backend/web"
)

// registerPhonePairing adds the routes that list phones and create a pairing link. The gateway itself redeems the link.
func (s routes) registerPhonePairing(router *web.Router) {
	web.Handle(
		router, http.MethodGet, "/phones", "list-phones", "List the paired phones",
		web.WithoutInput(s.Server, integrationservice.ListPhones),
	)
	web.Handle(
		router, http.MethodPost, "/people/{id}/pairing-link", "create-pairing-link",
		"Create a single-use link with which a person pairs a phone", web.WithID(s.Server, integrationservice.CreatePairingLink),
	)
	web.HandlePhoneData(router, "pairing", "Get this phone's name and the end of its session", integrationservice.OwnPairing)
}
