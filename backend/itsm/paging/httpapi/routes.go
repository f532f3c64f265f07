// Package httpapi serves notification channels, paging orders, alert logs and push subscriptions.
package httpapi

import (
	"net/http"

	"holdfast/backend/itsm/paging/channel"
	pagingservice "holdfast/backend/itsm/paging/service"
	"holdfast/backend/web"
)

// Module returns what the paging area adds to the API.
func Module() web.Module { return web.Module{Routes: register, Classes: routeClasses} }

// routeClasses says who may call each of these routes.
var routeClasses = web.RouteClasses{
	web.ForBrowser: {
		"alert-log", "list-channels", "paging-order", "save-channel", "set-paging-order", "test-channel", "test-channel-status",
	},
}

// register adds all of the area's routes.
func register(router *web.Router, s *web.Server) {
	web.Handle(
		router, http.MethodGet, "/channels", "list-channels", "List the notification channels",
		web.WithoutInput(s, pagingservice.ListChannels),
	)
	web.Handle(
		router, http.MethodPut, "/channels/{id}", "save-channel", "Create a notification channel with this id, or replace its settings",
		web.WithIDAndBody(s, pagingservice.SaveChannel),
	)
	web.Handle(
		router, http.MethodPost, "/channels/{id}/test", "test-channel", "Send a test message through a notification channel",
		web.WithRecordAndBody(s, channel.Kind, pagingservice.SendTestMessage),
	)
	web.Handle(
		router, http.MethodPost, "/channels/{id}/test/status", "test-channel-status",
		"Ask the provider whether a test message was delivered",
		web.WithRecordAndBody(s, channel.Kind, pagingservice.TestMessageStatus),
	)
	web.Handle(
		router, http.MethodGet, "/notifications/channels", "paging-order", "Get the channels through which you are paged",
		web.WithoutInput(s, pagingservice.GetPagingOrder),
	)
	web.Handle(
		router, http.MethodPut, "/notifications/channels", "set-paging-order", "Set the channels through which you are paged",
		web.WithBody(s, pagingservice.SetPagingOrder),
	)
	web.Handle(
		router, http.MethodGet, "/records/{id}/alert-log", "alert-log",
		"List the pages and major incident updates that were sent about a ticket through notification channels",
		web.WithID(s, pagingservice.ListAlertLog),
	)
	web.HandlePhoneData(router, "push", "Get the phone's push notification status", pagingservice.GetPhonePush)
	web.Handle(
		router, http.MethodPut, "/phone/push", "set-phone-push", "Save or remove the phone's push subscription",
		web.WithBody(s, pagingservice.SetPhonePush),
	)
	web.Handle(
		router, http.MethodPost, "/phone/push/test", "test-phone-push", "Send a test notification to the phone",
		web.WithoutInput(s, pagingservice.TestPhonePush),
	)
}
