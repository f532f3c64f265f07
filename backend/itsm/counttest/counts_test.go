//holdfast:serial

package counttest

import (
	"flag"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"holdfast/app/apptest"
	"holdfast/backend/core/waittest"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

var (
	seedCount = flag.Uint64("seeds", 1, "the number of generated offices")
	firstSeed = flag.Uint64("first-seed", 23, "the seed of the first one")
)

const rounds = 5

var kindsPerRound = append([]string{"incident", "incident", "request", "task", "change"}, slices.Repeat([]string{"inspection"}, 4)...)

func TestEveryPlaceShowsTheSameCounts(t *testing.T) {
	for seed := *firstSeed; seed < *firstSeed+*seedCount; seed++ {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			o := newOffice(t, seed)
			for _, kind := range o.Desk().Kinds() {
				if _, hasWorkflow := o.Desk().Workflow(kind.Name); hasWorkflow {
					o.create(kind.Name)
					o.create(kind.Name)
					if o.Settle(t); o.Tables().For(kind.Name).Len() == 0 {
						t.Errorf("no %s could be created", kind.Name)
					}
				}
			}
			names, unused := slices.Sorted(maps.Keys(verbs)), maps.Clone(verbs)
			for range rounds {
				for _, kind := range kindsPerRound {
					o.create(kind)
				}
				o.finishFollowUps()
				for _, at := range o.random.Perm(len(names)) {
					if o.do(names[at]) {
						delete(unused, names[at])
					}
				}
				o.compare()
			}
			for verb := range unused {
				t.Errorf("no record accepted %q", verb)
			}
		})
	}
}

// comparison collects the places in which one person sees something else than the model expects.
type comparison struct {
	*office
	person      string
	differences []string
}

// compare repeats a comparison during which a background job has written.
func (o *office) compare() {
	differences := waittest.For(o.t, "an undisturbed comparison", func() ([]string, bool) {
		before := o.Store().Revision()
		o.Settle(o.t)
		c, all := &comparison{office: o}, o.items()
		c.comparePortal(all)
		for _, c.person = range []string{o.ana, o.tom} {
			visible := all.where(func(i item) bool { return !i.isArchived && (!i.isRestricted || c.person == o.ana) })
			for _, kind := range o.Desk().Kinds() {
				if !kind.Has(trait.Internal) { // no screen counts those
					c.compareKind(&kind, visible.of(kind.Name))
				}
			}
			c.compareTickets(visible.where(item.isTicket))
			c.compareJobs(visible.of("incident", "request", "task").inViews(c.person)["mine"])
			c.compareChanges(visible)
			c.compareInspections(visible.of("inspection"))
			c.compareAssetsOnPhone(visible.of("asset"))
		}
		return c.differences, o.Store().Revision() == before
	})
	if len(differences) > 0 {
		o.t.Fatal(strings.Join(differences, "\n"))
	}
}

func (c *comparison) expect(place string, got, want any) {
	if fmt.Sprint(got) != fmt.Sprint(want) {
		reader := map[string]string{c.ana: "Ana", c.tom: "Tom", "": "Eva"}[c.person]
		c.differences = append(c.differences, fmt.Sprintf("%s shows %s %v, want %v", place, reader, got, want))
	}
}

type groups []struct {
	Key   string
	Count int
}

func (all groups) byKey() map[string]int {
	counts := map[string]int{}
	for _, group := range all {
		if group.Count > 0 {
			counts[group.Key] = group.Count
		}
	}
	return counts
}

// answer holds the counts in the response of a list, a board or a report.
type answer struct {
	Total                   float64
	Count, Done, Successful int
	Groups, Columns, Rows   groups
	Counts                  map[string]groups
}

func (c *comparison) get(path string) answer { return apptest.Get[answer](c.t, c.As(c.person), path) }

func (c *comparison) expectTotal(path string, want items) {
	c.expect(path, c.get(path).Total, len(want))
}

func (c *comparison) compareKind(kind *record.Kind, all items) {
	status := statusField(kind)
	for view, want := range all.inViews(c.person) {
		if view != "all" && status == "" || (view == "mine" || view == "unassigned") && responsibleField(kind) == "" {
			continue
		}
		selection, report := "?limit=1&kind="+kind.Name+"&view="+view, "/reports/count?kind="+kind.Name
		if view != "all" {
			report += "&where=view=" + view
		}
		c.expectTotal("/records"+selection+"&fields=-", want) // the sidebar's request
		c.expectTotal(report, want.once())
		if status != "" && (view == "all" || view == "open") {
			list := c.get("/records" + selection + "&group=" + status)
			c.expect("the groups of "+selection, list.Groups.byKey(), want.byStatus())
			c.expect("the filters of "+selection, list.Counts[status].byKey(), want.byStatus())
			c.expect("the board of "+selection, c.get("/board"+selection+"&by="+status).Columns.byKey(), want.byStatus())
			c.expect("the rows of "+report, c.get(report+"&by="+status).Rows.byKey(), want.once().byStatus())
		}
	}
}

func (c *comparison) compareTickets(all items) {
	views := all.inViews(c.person)
	for view, want := range views {
		c.expectTotal("/tickets?limit=1&view="+view, want)
	}
	once := all.once()
	c.expect("the created tickets", c.get("/reports/created?by=status").Rows.byKey(), once.byStatus())
	c.expect("the backlog", c.get("/reports/backlog?by=status").Rows.byKey(), views["open"].byStatus())
	c.expectTotal("/reports/backlog?where=assignee="+c.person, views["mine"])
	breached := c.As(c.person).Body(c.t, "/reports/breached?explain=true")
	for _, i := range once {
		c.expect("the breach of "+i.title, strings.Contains(breached, i.id), c.hasBreached(i))
	}
	c.expectTotal("/reports/breached", once.where(c.hasBreached))
	c.expectTotal("/reports/count?kind=ticket&where=breached=yes", once.where(c.hasBreached))
}

func (c *comparison) compareJobs(mine items) {
	type job struct {
		StatusPhase, Status string
		Due                 time.Time
	}
	compare := func(place string, jobs []job, want items) {
		var shown items
		for _, j := range jobs {
			shown = append(shown, item{status: j.Status, phase: j.StatusPhase, isLate: !j.Due.IsZero() && j.Due.Before(c.Clock.Now())})
		}
		for _, view := range []string{"open", "overdue"} {
			c.expect(place+", "+view, shown.inViews("")[view].byStatus(), want.inViews("")[view].byStatus())
		}
	}
	onPhone := mine.where(func(i item) bool { return !i.isRestricted }) // a phone gets those only if the site allows it
	compare("the phone", apptest.PhoneData[struct{ Jobs []job }](c.t, c.OnPhone(c.person), "jobs").Jobs, onPhone)
	day := apptest.Get[struct{ Today, Others []job }](c.t, c.As(c.person), "/jobs")
	compare("the day's jobs", append(day.Today, day.Others...), mine.where(func(i item) bool { return i.phase == "open" }))
}

func (c *comparison) compareChanges(all items) {
	closed := all.of("change").where(func(i item) bool { return i.phase == "closed" && i.closureCode != "" })
	successful := closed.where(func(change item) bool {
		caused := all.of("incident").once().where(func(i item) bool { return c.causeOf[i.title] == change.id })
		return change.closureCode == "successful" && len(caused) == 0
	})
	want, list, report := []int{len(successful), len(closed)}, c.get("/changes/success"), c.get("/reports/change_success?period=90d")
	c.expect("the success rate of the list", []int{list.Successful, list.Done}, want)
	c.expect("the success rate of the report", []int{int(report.Total*float64(report.Count)/100 + 0.5), report.Count}, want)
}

var portalRow = regexp.MustCompile(`(?s)>(Work \d+)</a>.*?class="status (\w*)"`)

var olderTickets = regexp.MustCompile(`plain" href="\?from=\d+`)

// comparePortal expects each of Eva's tickets once, in the phase of the ticket on which the work continues.
func (c *comparison) comparePortal(all items) {
	var got, want []string
	for link := "?from=0"; link != ""; {
		page := c.portal("tickets" + link)
		for _, row := range portalRow.FindAllStringSubmatch(page, -1) {
			got = append(got, row[1]+" "+row[2])
		}
		link = strings.TrimPrefix(olderTickets.FindString(page), `plain" href="`)
	}
	for _, i := range all.where(item.isTicket).once() {
		if i.caller == c.eva && !i.isArchived {
			want = append(want, i.title+" "+all.current(i).phase)
		}
	}
	slices.Sort(got)
	c.expect("the portal", got, want)
}
