package httpapi

import (
	"cmp"
	"context"
	"net/http"

	"holdfast/backend/itsm/integration/channel"
	integrationservice "holdfast/backend/itsm/integration/service"
	"holdfast/backend/site"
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
		web.WithIDAndBody(s.Server, saveChannel),
	)
	web.Handle(
		router, http.MethodPost, "/channels/{id}/test", "test-channel", "Send a test message through a notification channel",
		web.WithRecordAndBody(s.Server, channel.Kind, sendTestMessage),
	)
	web.Handle(
		router, http.MethodGet, "/notifications/channels", "paging-order", "Get the channels through which you are paged",
		web.WithoutInput(s.Server, integrationservice.GetPagingOrder),
	)
	web.Handle(
		router, http.MethodPut, "/notifications/channels", "set-paging-order", "Set the channels through which you are paged",
		web.WithBody(s.Server, setPagingOrder),
	)
}

// saveChannel creates the notification channel with the id or replaces its settings, after checking them, and returns it. A secret in the
// request replaces the stored one and voids earlier acknowledgement links. Settings and secret are saved in one edit, because new settings
// can make the old secret unusable.
func saveChannel(
	ctx context.Context, r *site.ReadContext, recordID string, in *integrationservice.SaveChannelRequest,
) (integrationservice.ChannelView, error) {
	id, err := site.ParseID(recordID)
	state := r.Cache.Get(id)
	if state != nil {
		_, err = r.Find(ctx, channel.Kind, recordID)
	}
	c, configErr := integrationservice.RequestedConfig(r, in, state)
	if err := cmp.Or(err, configErr); err != nil {
		return integrationservice.ChannelView{}, err
	}
	drafts, err := integrationservice.ChannelDrafts(r, id, state, c, in.Settings.Paused)
	if err != nil {
		return integrationservice.ChannelView{}, err
	}
	if in.Secret != nil {
		secret, err := integrationservice.SecretDrafts(
			r, integrationservice.PlannedChannel(id, c), integrationservice.NewChannelSecret(*in.Secret).Encode(),
		)
		if err != nil {
			return integrationservice.ChannelView{}, err
		}
		drafts = append(drafts, secret...)
	}
	if err := integrationservice.SaveAsOneEdit(ctx, r, drafts); err != nil {
		return integrationservice.ChannelView{}, err
	}
	if state, err = r.Desk.Find("api.saveChannel", id); err != nil {
		return integrationservice.ChannelView{}, err
	}
	return integrationservice.BuildChannelView(r.Desk.Records(), state), nil
}
