package readiness

import (
	"cmp"
	"context"
	"net/http"
	"slices"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/continuity/plan"
	"holdfast/backend/site"
	"holdfast/backend/web"
	"holdfast/sync/syncer"
)

// The states of a part of a plan on a device, and of the contact between two devices.
const (
	statePassed    = "ok"
	stateLastKnown = "last_known" // it passed, but too long ago to count
	stateFailed    = "failed"
	stateUnknown   = "unknown"
	stateUnused    = "unused"
)

// OutageReadiness is the readiness of one plan's responders, by the reports that this device has.
type OutageReadiness struct {
	Plan       site.Ref           `json:"plan"`
	State      string             `json:"state" enum:"ready,not_ready,checking"`
	Oldest     time.Time          `json:"oldest,omitzero" doc:"the time of the oldest report among the responders' devices"`
	IsOffline  bool               `json:"offline" doc:"this device is connected to no other, so it gets no new reports"`
	Gaps       []ReadinessGap     `json:"gaps"`
	Responders []ResponderDevice  `json:"responders" doc:"one for each device, and one for each responder without a device"`
	Channels   []ChannelReadiness `json:"channels"`
}

// ReadinessGap is one reason why a plan is not ready.
type ReadinessGap struct {
	Code      string    `json:"code"`
	Problem   i18n.Text `json:"problem"`
	Fix       i18n.Text `json:"fix"`
	Record    *site.Ref `json:"record,omitempty" doc:"the record in which it is fixed"`
	Since     time.Time `json:"since,omitzero" doc:"when this device first noticed it, or the time of a silent device's last report"`
	IsLasting bool      `json:"lasting" doc:"it fails the health check if the plan is in effect"`

	key string // the same for all plans that have the gap
}

// ResponderDevice is what a responder's device holds and whom it reaches.
type ResponderDevice struct {
	People     []site.Ref      `json:"people"`
	Duties     []string        `json:"duties" doc:"the titles of their roles and on-call schedules"`
	Device     *site.NamedID   `json:"device,omitempty"`
	ReportedAt time.Time       `json:"reportedAt,omitzero"`
	Plan       string          `json:"plan" enum:"ok,last_known,failed,unknown,unused"`
	Runbooks   string          `json:"runbooks" enum:"ok,last_known,failed,unknown,unused"`
	Files      string          `json:"files" enum:"ok,last_known,failed,unknown,unused"`
	Contacts   string          `json:"contacts" enum:"ok,last_known,failed,unknown,unused"`
	Reaches    []DirectContact `json:"reaches" doc:"one for each responder's device, in their order"`
}

// DirectContact says whether one device could connect to another without a node.
type DirectContact struct {
	State     string    `json:"state" enum:"ok,last_known,failed,unknown,unused" doc:"unused for the device itself"`
	ReachedAt time.Time `json:"reachedAt,omitzero" doc:"when it last succeeded"`
}

// ChannelReadiness says when a paging channel last worked.
type ChannelReadiness struct {
	Channel      site.Ref  `json:"channel"`
	IsReady      bool      `json:"ready"`
	LastDelivery time.Time `json:"lastDelivery,omitzero"`
	IsConfirmed  bool      `json:"confirmed" doc:"the provider reports deliveries; otherwise lastDelivery is when it accepted a message"`
	Senders      []string  `json:"senders" doc:"the names of its emergency senders"`
	ReadySenders []string  `json:"readySenders" doc:"the names of those that report, hold its settings and are reached by the responders' devices"`
}

// APIModule returns the routes for a plan's readiness. Whoever may read the plan may use them.
func APIModule() web.Module {
	return web.Module{
		Classes: web.RouteClasses{web.ForBrowser: {"outage-readiness", "check-outage-readiness"}},
		Routes: func(router *web.Router, s *web.Server) {
			web.Handle(
				router, http.MethodGet, "/plans/{id}/readiness", "outage-readiness", "Get how ready a plan's responders are for an outage",
				web.OfRecord(s, plan.KindPlan, getReadiness),
			)
			web.Handle(
				router, http.MethodPost, "/plans/{id}/readiness/check", "check-outage-readiness",
				"Ask the devices of all responders for new readiness reports", web.OfRecord(s, plan.KindPlan, checkNow),
			)
		},
	}
}

func getReadiness(_ context.Context, request *site.ReadContext, state *record.State) (OutageReadiness, error) {
	m := monitorOf(request.Services).Load()
	r := m.newReadContext()
	reports, check := m.latest()
	// The request's copy may lack internal notes, and with them some files.
	view := m.assess(r, contentOf(r, cmp.Or(r.Cache.Get(state.ID), state)), reports, check).OutageReadiness
	view.IsOffline = m.isOffline()
	return view, r.Cache.Err()
}

// checkNow asks for new reports. An offline device measures only itself, because nobody else could answer.
func checkNow(ctx context.Context, r *site.ReadContext, state *record.State) (OutageReadiness, error) {
	if m := monitorOf(r.Services).Load(); m.isOffline() {
		m.answerCheck()
	} else {
		m.beginCheck()
		m.cluster.RequestReadiness()
	}
	return getReadiness(ctx, r, state)
}

// isOffline reports whether this device can get no reports. A working node without peers is not offline: the others are.
func (m *Monitor) isOffline() bool {
	if m.cluster.IsPaused() {
		return true
	}
	isConnected := slices.ContainsFunc(m.cluster.Syncer().Status().Peers, func(peer syncer.PeerStatus) bool { return peer.Connected })
	return !isConnected && !(m.replica.IsNode() && m.cluster.HasQuorum())
}
