package offlinetest

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"holdfast/app/apptest"
)

// deed is what the model knows about an action. The properties read only this, and not the verb.
type deed struct {
	by           int
	verb, record string
	typed        string // a text that must stay reachable
	page         string // where the text is shown, if not on the record
	question     string // what it decides about the record; people who decide the same question can be in conflict
	alsoContests string // a question that it does not decide, but with whose answers it can be in conflict
	copied       string // a text that it copies from the shared ticket
	values       object // its answer
	yields       bool   // it may merge with another answer, or give way to it
	kind         string
	creates      []string // names for records of that kind; one name stands for one record, whoever creates it
	claim        string   // two people with the same claim did double work
	label        string   // the asset tag that it registers
	tag          string   // that it adds to the record
	reading      int      // what it read off the pump's meter
	triggersRule bool
	isJob        bool // it has a file and used a part
}

func (d *deed) String() string {
	shortID := d.record[max(0, len(d.record)-4):]
	return fmt.Sprintf("%s %s #%s %q %v %v %s", names[d.by], d.verb, shortID, d.typed, d.values, d.creates, d.claim)
}

func (d *deed) equals(other *deed) bool {
	return d.typed == other.typed && maps.Equal(d.values, other.values)
}

type model struct {
	deeds        []*deed
	declarations []*declaration
	secret       string
	isErased     bool
	countsBefore map[string]int // by kind
	violations   []string
}

func (m *model) violate(format string, values ...any) {
	m.violations = append(m.violations, fmt.Sprintf(format, values...))
}

func (m *model) deedsWhere(matches func(*deed) bool) []*deed {
	return slices.DeleteFunc(slices.Clone(m.deeds), func(d *deed) bool { return !matches(d) })
}

// answers returns the deeds that decide the same question as d, including d.
func (m *model) answers(d *deed) []*deed {
	return slices.DeleteFunc(slices.Clone(m.deeds), func(o *deed) bool {
		return o.question == "" || o.record != d.record || o.question != d.question
	})
}

// isRevised reports whether somebody gave d's answer and then another one.
func (m *model) isRevised(d *deed) bool {
	answers := m.answers(d)
	for i, earlier := range answers {
		isSame := earlier == d || earlier.by != d.by && earlier.equals(d)
		if isSame && slices.ContainsFunc(answers[i+1:], func(later *deed) bool { return later.by == earlier.by }) {
			return true
		}
	}
	return false
}

// rivals returns the deeds with which d can be in conflict, including d.
func (m *model) rivals(d *deed) []*deed {
	return slices.DeleteFunc(slices.Clone(m.deeds), func(o *deed) bool {
		return o.question == "" || d.question == "" || o.record != d.record ||
			o.question != d.question && o.alsoContests != d.question && o.question != d.alsoContests
	})
}

func (m *model) isContested(d *deed) bool {
	return slices.ContainsFunc(m.rivals(d), func(o *deed) bool { return o.by != d.by && !o.equals(d) })
}

// deviceOf returns the device on which a person reads. The phone reads from the leader.
func (x *trial) deviceOf(person int) *apptest.App {
	if person == dora {
		return x.leader.As(x.people[dora])
	}
	return x.devices[person]
}

// canRead reports whether a text is on a record, in its history, on a card or on one of the other pages.
func (x *trial) canRead(person int, id, text string, pages ...string) bool {
	device := x.deviceOf(person)
	for _, id := range slices.Compact([]string{id, cmp.Or(show(x.t, device, id).text("id"), id)}) {
		pages = append(pages, "/records/"+id, "/tickets/"+id, "/records/"+id+"/history")
	}
	pages = append(pages, "/conflicts?limit=200", "/conflicts/settled?limit=20")
	return slices.ContainsFunc(pages, func(path string) bool { return path != "" && strings.Contains(device.Body(x.t, path), text) })
}

func (x *trial) typedTextIsReachable() {
	for _, d := range x.deeds {
		switch {
		case d.typed == "":
		case show(x.t, x.deviceOf(d.by), d.record) == nil:
			x.violate("the record answers 404 to its author: %v", d)
		case !x.canRead(d.by, d.record, d.typed, d.page):
			x.violate("the text is unreachable: %v", d)
		}
	}
}

func (x *trial) erasedTextIsGone() {
	if !x.isErased {
		return
	}
	for person, device := range x.devices {
		isFound := strings.Contains(device.Body(x.t, "/search?complete=true&q="+x.secret), x.ticket)
		if isFound || x.canRead(person, x.ticket, x.secret) {
			x.violate("the erased text is back for %s (searchable: %t)", names[person], isFound)
		}
	}
}

func (x *trial) decisionsStandOrWait() {
	for _, d := range x.deeds {
		if d.question == "" || d.yields || x.isRevised(d) {
			continue
		}
		shown := show(x.t, x.deviceOf(d.by), d.record)
		if shown == nil || shown.has(d.values) {
			continue
		}
		if !slices.ContainsFunc(x.cards(x.deviceOf(d.by)), func(c card) bool { return x.isAbout(c, d) }) {
			x.violate("the decision vanished without a card: %v; the status is %s", d, shown.text("status"))
		} else if !slices.ContainsFunc(x.rivals(d), func(o *deed) bool { return shown.has(o.values) }) {
			x.violate("no decision stands whole: %v", d)
		}
	}
}

// cardsAreNeeded allows a card for each answer to a contested question, except for the one that stands. Identical actions and work on
// different questions therefore get none.
func (x *trial) cardsAreNeeded() {
	allowed := 0
	for _, d := range x.deeds {
		if answers := x.rivals(d); slices.ContainsFunc(answers, x.isContested) && d != answers[0] {
			allowed++
		}
	}
	cards := x.cards(x.leader)
	if len(cards) > allowed {
		x.violate("there are %d cards for %d contested actions: %v", len(cards), allowed, cards)
	}
	for _, c := range cards {
		explains := func(d *deed) bool { return x.isAbout(c, d) && slices.ContainsFunc(x.rivals(d), x.isContested) }
		if !slices.ContainsFunc(x.deeds, explains) {
			x.violate("the card is about nothing that people disagree on: %v", c)
		}
	}
}

func (x *trial) happensOnce() {
	for _, kind := range slices.Sorted(maps.Keys(x.countsBefore)) {
		var created []string
		for _, d := range x.deeds {
			if d.kind == kind {
				created = append(created, d.creates...)
			}
		}
		slices.Sort(created)
		if got, want := x.count(x.t, kind)-x.countsBefore[kind], len(slices.Compact(created)); got != want {
			x.violate("there are %d new records of the kind %s, want %d", got, kind, want)
		}
	}
}

func (x *trial) doubleWorkIsFlagged() {
	for _, d := range x.deeds {
		if d.claim == "" || !slices.ContainsFunc(x.deeds, func(o *deed) bool { return o.by != d.by && o.claim == d.claim }) {
			continue
		}
		own := apptest.Get[review](x.t, x.deviceOf(d.by), "/conflicts?mine=true").DoubleWork
		if !slices.ContainsFunc(own, func(f finding) bool { return slices.Contains(f.Records, reference{d.record}) }) {
			x.violate("the double work is not flagged to its author: %v", d)
		}
	}
}

func (x *trial) tagsAddUp() {
	for _, d := range x.deedsWhere(func(d *deed) bool { return d.tag != "" }) {
		if tags := fmt.Sprint(show(x.t, x.leader, d.record)["tags"].Value); strings.Count(tags, d.tag) != 1 {
			x.violate("the tags are %s: %v", tags, d)
		}
	}
}

// devicesAgree requires the leader's values on every laptop, for each record that somebody has worked on.
func (x *trial) devicesAgree() {
	records := map[string]bool{x.ticket: true}
	for _, d := range x.deedsWhere(func(d *deed) bool { return d.record != "" }) {
		records[d.record] = true
	}
	for _, id := range slices.Sorted(maps.Keys(records)) {
		want := show(x.t, x.leader, id)
		for _, person := range onLaptops {
			got := show(x.t, x.devices[person], id)
			for _, field := range slices.Sorted(maps.Keys(want)) {
				if got.text(field) != want.text(field) {
					x.violate("%s sees the %s %q, and Ana %q", names[person], field, got.text(field), want.text(field))
				}
			}
		}
	}
}

func (x *trial) reasonsStayWithTheirStatus() {
	shown, cards := show(x.t, x.leader, x.ticket), x.cards(x.leader)
	for field, status := range map[string]string{"hold_reason": "on_hold", "resolution_code": "resolved", "resolution_text": "resolved"} {
		if (shown.text(field) != "") != (shown.text("status") == status) {
			x.violate("the ticket is %s, and its %s is %q", shown.text("status"), field, shown.text(field))
		}
		if slices.ContainsFunc(cards, func(c card) bool { return c.Field == field }) {
			x.violate("a decision has become a conflict in %s", field)
		}
	}
}
