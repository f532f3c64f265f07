package cluster

import (
	"context"
	"net"
	"strconv"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/query"
	"holdfast/sync/discovery"
)

// keepNearby looks for devices of the site on the local network for as long as the settings let it and there are any: it asks while no node is reached, and
// answers those who ask.
func (sh *Service) keepNearby(life context.Context) {
	moves, done := sh.syncer.Changes()
	defer done()
	chosen, forget := sh.config.Prefs.Changes()
	defer forget()
	var running *discovery.Nearby
	stop := func() {
		if running != nil {
			sh.try(life, "looking for devices nearby did not end in good order", running.Close())
			running = nil
		}
	}
	defer stop()
	for tried := false; ; {
		switch on := sh.config.Prefs.Get().Nearby && !sh.IsOnlyDevice(); {
		case !on:
			stop()
			tried = false
		case !tried:
			var err error
			running, err = sh.lookNearby()
			sh.try(life, "devices nearby are not looked for", err)
			tried = true
		}
		if running != nil {
			running.Look(sh.syncer.Alone())
		}
		select {
		case <-life.Done():
			return
		case <-moves:
		case <-chosen:
		}
	}
}

// IsOnlyDevice reports whether the cluster has no device but this one, such as right after it was begun: nobody can be nearby, and nobody asks.
func (sh *Service) IsOnlyDevice() bool {
	if sh.node == nil || !sh.alone() || len(sh.syncer.Known()) > 0 {
		return false
	}
	page, err := sh.replica.Tables.For(identity.Device).List(query.Request{Order: query.OrderTitle, Limit: 1})
	return err == nil && page.Total <= 1
}

// lookNearby announces this device on the interfaces where it listens.
func (sh *Service) lookNearby() (*discovery.Nearby, error) {
	host, port, err := net.SplitHostPort(sh.place.Listen)
	if err != nil {
		return nil, err
	}
	number, err := strconv.ParseUint(port, 10, 16)
	if err != nil {
		return nil, err
	}
	return discovery.New(discovery.Config{
		Authority: sh.replica.Trust.Membership().Authority, Sites: sh.replica.Trust.Identity().Sites, Port: uint16(number),
		Interfaces: func() ([]discovery.Interface, error) { return discovery.Interfaces(host) },
		Found:      sh.syncer.Sight, Random: sh.random, Log: sh.log,
	})
}
