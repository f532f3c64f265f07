package program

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
func (sh *sharing) keepNearby(life context.Context) {
	p := sh.site.program
	moves, done := sh.syncer.Changes()
	defer done()
	chosen, forget := p.prefs.Changes()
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
		switch on := p.prefs.Get().Nearby && !sh.onlyDevice(); {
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

// onlyDevice reports whether the cluster has no device but this one, such as right after it was begun: nobody can be nearby, and nobody asks.
func (sh *sharing) onlyDevice() bool {
	if sh.node == nil || !sh.alone() || len(sh.syncer.Known()) > 0 {
		return false
	}
	page, err := sh.site.tables.For(identity.Device).List(query.Request{Order: query.OrderTitle, Limit: 1})
	return err == nil && page.Total <= 1
}

// lookNearby announces this device on the interfaces where it listens.
func (sh *sharing) lookNearby() (*discovery.Nearby, error) {
	c := sh.site.program.config
	host, port, err := net.SplitHostPort(sh.place.Listen)
	if err != nil {
		return nil, err
	}
	number, err := strconv.ParseUint(port, 10, 16)
	if err != nil {
		return nil, err
	}
	return discovery.New(discovery.Config{
		Authority: sh.site.trust.Membership().Authority, Sites: sh.site.trust.Identity().Sites, Port: uint16(number),
		Interfaces: func() ([]discovery.Interface, error) { return discovery.Interfaces(host) },
		Found:      sh.syncer.Sight, Random: c.Random, Log: c.Log,
	})
}
