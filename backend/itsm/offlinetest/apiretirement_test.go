package offlinetest

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"holdfast/app/apptest"
	"holdfast/backend/core/waittest"
)

// retirements are the ways in which Cem takes the trial's ticket out of the site's queues. Only Ana has a second site to move it to.
var retirements = map[string]func(x *trial){
	"merges": func(x *trial) {
		into := x.createTicket(step{by: cem}, object{"title": "The VPN is down"})
		changes := []object{{"op": "set", "field": "merged_into", "value": into, "seen": []string{}}}
		request := object{"records": []string{x.ticket}, "action": "merge", "changes": changes}
		apptest.Post[any](x.t, x.devices[cem], "/records/changes", request)
	},
	"moves": func(x *trial) {
		apptest.Post[any](x.t, x.leader, "/tickets/"+x.ticket+"/move", object{"site": "LYO"})
	},
	"archives": func(x *trial) { x.devices[cem].Edit(x.t, x.ticket, object{"op": "archive"}) },
}

// Every decision, from a laptop and from a phone, meets every retirement in both orders, and the card is settled in every way.
func TestADecisionMeetsAMergeAMoveOrAnArchiving(t *testing.T) {
	for retirement := range retirements {
		t.Run(retirement, func(t *testing.T) {
			s := newSite(t)
			s.leader.Create(t, "site", object{"title": "Lyon", "code": "LYO"})
			s.leader.Settle(t)
			colleague := cem
			if retirement == "moves" {
				colleague = ana
			}
			for _, v := range vocabulary {
				for _, by := range []int{ben, dora} {
					if !slices.Contains([]string{"holds", "resolves", "plans a visit"}, v.name) || !slices.Contains(v.people, by) {
						continue
					}
					for i, button := range []string{"keep", "apply", "edit", "keep", "apply"} {
						order := [][]int{{colleague, by}, {by, colleague}}[i/3]
						t.Run(fmt.Sprintf("%s %s, %s first, %s", names[by], v.name, names[order[0]], button), func(t *testing.T) {
							x := &trial{site: s, t: t, sequence: sequence{order: order}}
							x.meetRetirement(step{verb: v, by: by}, retirement, button)
						})
					}
				}
			}
		})
	}
}

func (x *trial) meetRetirement(s step, retirement, button string) {
	x.prepare()
	defer x.cleanUp()
	for _, person := range x.order {
		if person == ben || person == cem {
			x.devices[person].GoOffline(x.t)
		}
	}
	x.leader.Clock.Advance(time.Second)
	if slices.Contains(x.order, cem) {
		retirements[retirement](x)
	}
	x.start(s)
	d := s.verb.do(x, s)
	d.by, x.deeds = s.by, []*deed{d}
	for _, person := range x.order {
		if person == ana {
			retirements[retirement](x)
		}
		x.reconnect(person)
	}
	current, isDecidedFirst := x.ticket, x.order[0] == s.by
	if retirement == "moves" {
		current = x.awaitArrival()
	}
	stands := true // a decision goes along with a moved ticket, unless it comes late from a phone
	if retirement != "moves" || !isDecidedFirst && s.by == dora {
		c := x.onlyCardOf(x.order...)
		if retirement == "merges" && !strings.Contains(c.Reason.Sentence, "Cem merged it into") {
			x.t.Errorf("the card does not name the merge: %v", c)
		}
		if c.Field != "" && button == "edit" { // a flag has nothing to edit
			button = "apply"
		}
		if refusal := x.press(x.leader, c, button); refusal != "" || !slices.Contains(c.buttons(), button) {
			x.t.Fatalf("the card offers %v, and %s gives %s", c.buttons(), button, refusal)
		}
		if stands = (button == "keep") == (isDecidedFirst || retirement == "archives"); button == "edit" {
			maps.Copy(d.values, c.corrections())
		}
	}
	x.require(x.typedTextIsReachable, func() {
		shown := show(x.t, x.leader, current)
		isRetired := shown.text("merged_into") != "" || x.leader.Record(x.t, current).Archived
		if stands != (shown.has(d.values) && !isRetired) || !stands && !isRetired && current == x.ticket {
			x.violate("the status is %s (retired: %t), but the decision should stand: %t", shown.text("status"), isRetired, stands)
		}
		if left := x.cards(x.leader); len(left) > 0 {
			x.violate("the cards %v remain", left)
		}
	})
}

// awaitArrival returns the trial's ticket at its new site.
func (x *trial) awaitArrival() string {
	return waittest.For(x.t, "the ticket to arrive", func() (string, bool) {
		id := apptest.Get[struct{ MovedTo struct{ Ticket reference } }](x.t, x.leader, "/tickets/"+x.ticket).MovedTo.Ticket.ID
		return id, id != "" && show(x.t, x.leader, x.ticket).text("moved_as") != ""
	})
}

// onlyCardOf waits until there is one card and it has gone to these people. It returns the card as Ana sees it.
func (x *trial) onlyCardOf(people ...int) card {
	x.require(func() {
		for _, person := range people {
			own := apptest.Get[review](x.t, x.deviceOf(person), "/conflicts?mine=true")
			cards := slices.DeleteFunc(append(own.Parked, own.Conflicts...), func(c card) bool { return c.Record.ID != x.ticket })
			if len(cards) != 1 {
				x.violate("%s has the cards %v, want one", names[person], cards)
			}
		}
	})
	x.leader.Settle(x.t)
	return x.cards(x.leader)[0]
}
