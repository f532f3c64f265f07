package program

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"github.com/google/uuid"

	"holdfast/backend/core/clock"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/monitoring/alert"
	"holdfast/backend/itsm/monitoring/check"
	"holdfast/backend/itsm/monitoring/probe"
	"holdfast/backend/itsm/reporting"
)

const (
	checkTick   = 5 * time.Second
	looksAtOnce = 64
)

// lookout runs the checks of this node's site.
type lookout struct {
	mu      sync.Mutex
	watches map[record.ID]*check.Watch
}

func (sh *sharing) keepChecking(life context.Context) {
	for {
		select {
		case <-life.Done():
			return
		case <-time.After(checkTick):
		}
		if err := sh.runChecks(life); err != nil && life.Err() == nil {
			sh.site.program.config.Log.Error("what a check found could not be written down; it looks again", "error", err)
		}
	}
}

// runChecks makes the looks that are due. Only what is agreed sends a node anywhere: a tentative check may be anybody's.
func (sh *sharing) runChecks(ctx context.Context) error {
	sh.lookout.mu.Lock()
	defer sh.lookout.mu.Unlock()
	shelf, site, now := sh.site.desk.AgreedShelf(), sh.site.actor().Site, sh.site.program.config.Wall()
	checks, before := shelf.All(check.Kind, nil), sh.lookout.watches
	sh.lookout.watches = map[record.ID]*check.Watch{}
	if len(checks)+len(before) == 0 || !sh.looksFor(site, shelf) {
		return shelf.Err()
	}
	var looking sync.WaitGroup
	turns, errs := make(chan struct{}, looksAtOnce), make([]error, len(checks))
	for i, state := range checks {
		if !shelf.IsFor(state, check.FieldSite, site) {
			continue
		}
		watch := before[state.ID]
		if watch == nil || watch.Check != check.Of(state) {
			watch = &check.Watch{Check: check.Of(state), Site: site, History: check.HistoryOf(shelf.One(sh.historyOf(state.ID, site)))}
		}
		delete(before, state.ID)
		if sh.lookout.watches[state.ID] = watch; watch.Due(now) {
			turns <- struct{}{}
			looking.Go(func() {
				defer func() { <-turns }()
				errs[i] = sh.lookAt(ctx, state, watch, now)
			})
		}
	}
	looking.Wait()
	for id, watch := range before { // archived, or for another site by now
		if state := shelf.One(id); state != nil {
			errs = append(errs, sh.site.hear(ctx, state, site, watch.Ended()))
		}
	}
	return errors.Join(append(errs, shelf.Err())...)
}

// looksFor reports whether this node is the first of those at a site that reach each other. One is enough.
func (sh *sharing) looksFor(site string, shelf *desk.Shelf) bool {
	own := sh.site.program.device.ID()
	for _, peer := range sh.syncer.Status().Peers {
		if peer.Role != Node || !peer.Connected || bytes.Compare(peer.Device[:], own[:]) > 0 || sh.site.out(peer.Device) {
			continue
		}
		if cmp.Or(identity.SitesOf(shelf.One(identity.DeviceRecord(peer.Device)))...) == site {
			return false
		}
	}
	return true
}

// historyOf gives the id of what this node keeps of a check.
func (sh *sharing) historyOf(id record.ID, site string) record.ID {
	return uuid.NewSHA1(id, []byte(site+sh.site.program.device.ID().String()))
}

func (sh *sharing) lookAt(ctx context.Context, state *record.State, watch *check.Watch, now time.Time) error {
	result := probe.Prober{}.Look(ctx, watch.Check)
	if ctx.Err() != nil { // the node stops; nothing has failed
		return nil
	}
	result.At = now
	signals, tell := watch.Take(result)
	if !tell {
		return nil
	}
	if err := sh.site.hear(ctx, state, watch.Site, signals); err != nil {
		return err
	}
	id := sh.historyOf(state.ID, watch.Site)
	system := desk.Actor{Site: watch.Site}
	kept, err := sh.site.desk.Create(ctx, system, desk.Creation{
		ID: id, Kind: check.KindHistory, Fields: map[string]record.Value{check.FieldCheck: record.Ref(state.ID), check.FieldLooks: watch.Value()},
	})
	if err == nil && !kept.Shown(check.FieldLooks).Equal(watch.Value()) {
		_, err = sh.site.desk.Change(ctx, system, desk.Intent{Record: id, Mutations: []record.Mutation{kept.Setting(check.FieldLooks, watch.Value())}})
	}
	if err != nil {
		return err
	}
	watch.Told()
	took := slices.DeleteFunc(slices.Sorted(slices.Values(watch.Hours[:])), func(milliseconds int) bool { return milliseconds <= 0 })
	if len(took) == 0 || len(state.Shown(alert.FieldService)) == 0 {
		return nil
	}
	// One measurement a day outlives the history: the median of its hours.
	_, err = sh.site.desk.Create(ctx, system, desk.Creation{
		ID: uuid.NewSHA1(id, []byte(now.UTC().Format(time.DateOnly))), Kind: reporting.KindMeasurement, Action: desk.ActionKeep, Fields: map[string]record.Value{
			trait.FieldTitle: state.Shown(trait.FieldTitle), alert.FieldService: state.Shown(alert.FieldService),
			reporting.FieldMeasuredAt: record.Instant(clock.At(now)), reporting.FieldMilliseconds: record.Integer(int64(took[len(took)/2])),
		},
	})
	return err
}
