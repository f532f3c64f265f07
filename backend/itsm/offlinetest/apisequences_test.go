package offlinetest

import (
	"flag"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"holdfast/app/apptest"
	"holdfast/backend/core/waittest"
)

// Seeds take turns through the vocabulary, verbsPerTurn at a time, so that any defaultSequences in a row use every verb.
const (
	defaultSequences = 10
	verbsPerTurn     = 3
)

var (
	sequenceCount = flag.Int("sequences", defaultSequences, "the number of sequences that run through the API, each in two orders")
	firstSequence = flag.Int("first-sequence", 0, "the seed of the first sequence that runs through the API")
	chosenVerbs   = flag.String("verbs", "", "the only verbs that those sequences use, separated by commas")
)

// sequencesPerSite keeps the lists short in a long run.
const sequencesPerSite = 20

// step is an action that somebody tries. There are only two variants of its values, so that people often do exactly the same.
type step struct {
	verb        verb
	by, variant int
	onOwn       bool // it concerns the ticket that the person logged last, if any, and not the shared one
}

type sequence struct {
	steps   []step
	order   []int // of reconnection
	choices []int // what people choose afterwards
}

// drawSequence uses the seed's verbs and a few others, because actions from the whole vocabulary would rarely meet.
func drawSequence(r *rapid.T, seed int) (s sequence) {
	// Rapid's own integers favour small values, which would neglect the end of the vocabulary.
	pick := func(n int) (number int) {
		for range 10 {
			if number *= 2; rapid.Bool().Draw(r, "bit") {
				number++
			}
		}
		return number % n
	}
	allowed := slices.DeleteFunc(slices.Clone(vocabulary), func(v verb) bool {
		return *chosenVerbs != "" && !slices.Contains(strings.Split(*chosenVerbs, ","), v.name)
	})
	var verbs []verb
	for i := range verbsPerTurn {
		verbs = append(verbs, allowed[(seed*verbsPerTurn+i)%len(allowed)])
	}
	for range pick(5) {
		verbs = append(verbs, allowed[pick(len(allowed))])
	}
	for left := slices.Repeat(verbs, 4); len(left) > 0; {
		at := pick(len(left))
		v := left[at]
		left = slices.Delete(left, at, at+1)
		s.steps = append(s.steps, step{v, v.people[pick(len(v.people))], pick(2), pick(3) > 0})
		s.choices = append(s.choices, pick(60))
	}
	s.order = rapid.Permutation([]int{ben, cem, dora}).Draw(r, "order")
	return s
}

// People act and read only through the HTTP API, so that the test can also judge another release.
func TestWorkDoneApartKeepsItsMeaningThroughTheAPI(t *testing.T) {
	end, trials, unused := *firstSequence+*sequenceCount, 0, slices.Clone(vocabulary)
	for first := *firstSequence; first < end; first += sequencesPerSite {
		t.Run(fmt.Sprint("from ", first), func(t *testing.T) {
			site := newSite(t)
			for seed := first; seed < min(end, first+sequencesPerSite); seed++ {
				s := rapid.Custom(func(r *rapid.T) sequence { return drawSequence(r, seed) }).Example(seed)
				for _, order := range []string{"a", "b"} {
					name := fmt.Sprint(seed, order)
					t.Run(name, func(t *testing.T) {
						x := &trial{site: site, sequence: s, t: t, name: name}
						x.run()
						trials++
						for _, d := range x.deeds {
							unused = slices.DeleteFunc(unused, func(v verb) bool { return v.name == d.verb })
						}
					})
					slices.Reverse(s.order)
				}
			}
		})
	}
	if trials >= 2*defaultSequences && *chosenVerbs == "" {
		for _, v := range unused {
			t.Errorf("nobody %s in any sequence", v.name)
		}
	}
}

// trial is one run of a sequence, on records of its own.
type trial struct {
	*site
	sequence
	model
	t    *testing.T
	name string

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
	x.require(x.drillKeepsItsCourse, x.staffAlertsArriveOnce, x.roundsAndAnswersAddUp)
	x.settleApart()
	if x.settleCards() {
		x.require(x.typedTextIsReachable, x.erasedTextIsGone, x.copiesFollowTheirOriginal, x.newestReadingCounts)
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
	waittest.For(x.t, "the properties to hold", func() (string, bool) {
		x.sync(x.t)
		x.violations = nil
		for _, check := range properties {
			check()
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
