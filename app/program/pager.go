package program

import (
	"cmp"
	"net/http"
	"net/url"
	"time"

	"holdfast/app/gateway"
	"holdfast/backend/core/clock"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/identity"
	"holdfast/backend/itsm/paging/pager"
	"holdfast/sync/syncer"
)

// newPager builds the loop that sends pages and major incident updates through notification channels. It does not run yet.
func (s *activeSite) newPager() *pager.Pager {
	p := s.program
	return pager.New(pager.Config{
		Desk: s.desk, Device: s.services.Device, Person: s.services.Actor.Person, Now: p.config.Wall,
		NewReadContext: s.services.NewReadContext,
		IsNode:         s.replica.IsNode(), Contact: s.contact, Secret: s.keyring.Secret, Log: p.config.Log,
		AckURL: func() string { return *cmp.Or(p.ackURL.Load(), new("")) }, PollInterval: p.config.PollInterval,
	})
}

// contact returns this device's present contact with the leader and with other devices.
func (s *activeSite) contact() pager.Contact {
	status, node := s.cluster.Syncer().Status(), s.cluster.Node()
	contact := pager.Contact{IsLeader: node != nil && node.IsDeciding(), NoLeaderSince: s.cluster.Syncer().NoLeaderSince()}
	if status.Outage.Cause == syncer.OutageDrill { // the leader works, so an emergency sender must not take over
		contact.NoLeaderSince = time.Time{}
	}
	if status.State == syncer.Paused {
		contact.PausedSince = status.Since
	}
	for _, peer := range status.Peers {
		if peer.Connected {
			contact.Connected = append(contact.Connected, identity.DeviceRecord(peer.Device))
		}
		contact.LastExchange = clock.Later(contact.LastExchange, peer.LastExchange)
	}
	return contact
}

// AckHandler returns the handler of the links that acknowledge pages. It responds with 503 while no site is open.
func (p *Program) AckHandler() http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if s := p.currentSite(); s != nil {
			s.pager.ServeHTTP(w, r)
			return
		}
		starting := i18n.T("program.ackNoSite", "Holdfast is starting or locked on this device. Try again in a moment.")
		http.Error(w, i18n.For(r.Header.Get("Accept-Language")).Text(starting), http.StatusServiceUnavailable)
	})
}

// AckListener says where a device serves acknowledgement links itself, so that they work while the nodes are down.
type AckListener struct {
	Address string // host:port; empty for no listener
	// URL is the address at which phones reach this device, for example through a reverse proxy. Empty means that of the listener.
	URL string
}

// ServeAcknowledgements makes the pages that this device sends link to it, and serves nothing but those links on l.Address, until stop
// is called. It fails with fault.Invalid for a URL that is not HTTP or HTTPS, and with fault.Unavailable for an unusable address.
func (p *Program) ServeAcknowledgements(l AckListener) (stop func() error, err error) {
	const op = "program.ServeAcknowledgements"
	if parsed, err := url.Parse(l.URL); l.URL != "" &&
		(err != nil || parsed.Host == "" || parsed.Scheme != "http" && parsed.Scheme != "https") {
		return nil, fault.New(
			fault.Invalid, op, i18n.T("program.ackURLInvalid", "Set --ack-url to an address that begins with https:// or http://."),
		)
	}
	stop = func() error { return nil }
	if l.Address != "" {
		served, err := gateway.Serve(gateway.Config{Address: l.Address, Acknowledgements: p.AckHandler(), Log: p.config.Log})
		if err != nil {
			return nil, fault.Wrap(err, fault.Unavailable, op, i18n.T(
				"program.ackCannotListen",
				"Holdfast cannot listen on {{.address}}. Set --ack-listen to a free port on this computer, as HOST:PORT.", "address",
				l.Address,
			))
		}
		stop, l.URL = served.Close, cmp.Or(l.URL, served.Addresses()[gateway.AcknowledgementsName])
	}
	p.ackURL.Store(&l.URL)
	return stop, nil
}
