package httpapi

import (
	"net/http"

	"holdfast/backend/itsm/integration/channel"
	integrationservice "holdfast/backend/itsm/integration/service"
	"holdfast/backend/web"
)

// registerChannels adds the routes that list, save and test notification channels, and those for a person's own paging order.
func (s routes) registerChannels(router *web.Router) {
	web.Handle(
		router, http.MethodGet, "/channels", "list-channels", "List the notification channels",
		web.WithoutInput(s.Server, integrationservice.ListChannels),
	)
	web.Handle(
		router, http.MethodPut, "/channels/{id}", "save-channel", "Create a notification channel with this id, or replace its settings",
		web.WithIDAndBody(s.Server, integrationservice.SaveChannel),
	)
	web.Handle(
		router, http.MethodPost, "/channels/{id}/test", "test-channel", "Send a test message through a notification channel",
		web.WithRecordAndBody(s.Server, channel.Kind, integrationservice.SendTestMessage),
	)
	web.Handle(
		router, http.MethodGet, "/notifications/channels", "paging-order", "Get the channels through which you are paged",
		web.WithoutInput(s.Server, integrationservice.GetPagingOrder),
	)
	web.Handle(
		router, http.MethodPut, "/notifications/channels", "set-paging-order", "Set the channels through which you are paged",
		web.WithBody(s.Server, integrationservice.SetPagingOrder),
	)
}
