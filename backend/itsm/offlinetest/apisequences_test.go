package offlinetest

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"holdfast/app/apptest"
	"holdfast/backend/core/waittest"
)

// step is an action that somebody tries. There are only two variants of its values, so that people often do exactly the same.
type step struct {
	verb        verb
	by, variant int
	onOwn       bool // it concerns the ticket that the person logged last, if any, and not the shared one
}

// GoString is how rapid shows a step.
func (s step) GoString() string {
	return fmt.Sprintf("%s %s (variant %d, own ticket: %t)", names[s.by], s.verb.name, s.variant, s.onOwn)
}

type sequence struct {
	steps   []step
	order   []int // of reconnection
	choices []int // what people choose afterwards
}

// trial is one run of a sequence, on records of its own.
type trial struct {
	*site
	sequence
	model
	t           testing.TB
	name        string
	isShrinking bool

	ticket, asset, contract, supply   string
	outageTicket, outageService       string
	pump, maintenancePlan, inspection string
	form                              []inspectionItem
	drill                             drill
	staffAlert                        *deed            // the one that everybody knows
	message                           string           // a note on the shared ticket
	logged                            [dora + 1]string // each person's latest ticket
	onPhone                           shownRecord      // the shared ticket
	earlierCards                      []card           // left by trials that failed
	outbox                            []apptest.PhoneAction
	requiresField, lacksChoice        bool
}

func (x *trial) run() {
	defer x.cleanUp()
	x.prepare()
	for _, laptop := range x.devices[ben:] {
		laptop.GoOffline(x.t)
	}
	for _, s := range x.steps {
		x.leader.Clock.Advance(time.Second)
		if d := s.verb.do(x, s); d != nil {
			d.by, d.verb = s.by, s.verb.name
			x.deeds = append(x.deeds, d)
			x.t.Log(d)
		}
		x.leader.WaitCommitted(x.t)
	}
	for _, person := range x.order {
		x.reconnect(person)
	}
	for _, d := range x.deeds {
		x.awaitRule(d)
	}
	if x.requiresField || x.lacksChoice {
		x.awaitConfiguration(x.t)
	}
	x.require(x.typedTextIsReachable, x.erasedTextIsGone, x.decisionsStandOrWait, x.cardsAreNeeded, x.happensOnce, x.doubleWorkIsFlagged)
	x.require(x.jobsStayWhole, x.copiesFollowTheirOriginal, x.labelsLeadToWhatWasTyped, x.inspectionsAddUp, x.newestReadingCounts)
	x.require(x.drillKeepsItsCourse, x.staffAlertsArriveOnce, x.roundsAndAnswersAddUp, x.tagsAddUp, x.devicesAgree)
	x.settleApart()
	if x.settleCards() {
		x.require(x.typedTextIsReachable, x.erasedTextIsGone, x.copiesFollowTheirOriginal, x.newestReadingCounts, x.devicesAgree)
	}
	x.endOutage()
	x.finish()
}

// prepare creates the records that everybody knows.
func (x *trial) prepare() {
	x.secret = "Sommer" + x.name + "geheim"
	x.ticket = x.leader.CreateIncident(x.t, object{"description": "The VPN fails.\nPassword: " + x.secret + "\nPlease call back."})
	prepared := map[string]bool{}
	for _, s := range x.steps {
		if s.verb.prepare != nil && !prepared[s.verb.name] {
			prepared[s.verb.name] = true
			s.verb.prepare(x)
		}
	}
	x.sync(x.t)
	x.onPhone = show(x.t, x.leader, x.ticket)
	x.earlierCards = x.cards(x.leader)
	x.countsBefore = map[string]int{}
	for _, kind := range []string{"asset", "receipt", "contract", "staff_alert"} {
		x.countsBefore[kind] = x.count(x.t, kind)
	}
}

func (x *trial) reconnect(person int) {
	x.t.Log(names[person], "reconnects")
	x.leader.Clock.Advance(time.Second)
	if person != dora {
		x.devices[person].GoOnline(x.t)
		x.devices[person].WaitCommitted(x.t)
		return
	}
	for _, action := range x.outbox {
		x.phone.Send(x.t, action)
	}
}

func (x *trial) awaitRule(d *deed) {
	if d.triggersRule && show(x.t, x.leader, d.record) != nil {
		waittest.Equal(x.t, "the rule's value", "Routed", func() string { return show(x.t, x.leader, d.record).text("subcategory") })
	}
}

// require waits until no property is violated, because the leader's jobs and the lists follow a sync with a delay.
func (x *trial) require(properties ...func()) {
	began := time.Now()
	waittest.For(x.t, "the properties to hold", func() (string, bool) {
		x.sync(x.t)
		x.violations = nil
		for _, check := range properties {
			check()
		}
		if x.isShrinking && len(x.violations) > 0 && time.Since(began) > shrinkingPatience {
			x.t.Fatal(strings.Join(x.violations, "\n"))
		}
		return strings.Join(x.violations, "\n"), len(x.violations) == 0
	})
}

// choose returns the sequence's next choice among n.
func (x *trial) choose(n int) int {
	x.choices = slices.Concat(x.choices[1:], x.choices[:1])
	return x.choices[0] % n
}

// cleanUp keeps a trial, even a failed one, from affecting the next.
func (x *trial) cleanUp() {
	if x.t.Failed() {
		for _, laptop := range x.devices[ben:] {
			laptop.GoOnline(x.t)
		}
		x.sync(x.t)
	}
	if x.drill.event != "" { // only one can run at a time
		x.leader.Transition(x.t, x.drill.event, "cancelled")
	}
	if x.requiresField || x.lacksChoice {
		x.resetConfiguration(x.t)
	}
}
