//holdfast:serial

package counttest

import (
	"flag"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"holdfast/app/apptest"
	"holdfast/backend/core/testtier"
	"holdfast/backend/core/waittest"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

const (
	plainSeeds, extendedSeeds = 3, 9
	defaultFirstSeed          = 1
	rounds                    = 2
)

var (
	seedCount = flag.Uint64("seeds", plainSeeds, "the number of generated offices")
	firstSeed = flag.Uint64("first-seed", defaultFirstSeed, "the seed of the first one")
)

var kindsPerRound = []string{"incident", "incident", "request", "task", "change", "change", "inspection", "inspection", "inspection"}

func TestEveryPlaceShowsTheSameCounts(t *testing.T) { checkOffices(t, *firstSeed, *seedCount) }

//holdfast:exhaustive
func TestEveryPlaceShowsTheSameCountsInMoreOffices(t *testing.T) {
	testtier.Slow(t)
	checkOffices(t, defaultFirstSeed+plainSeeds, extendedSeeds)
}

// checkOffices runs an office for each seed. Any plainSeeds in a row have records of every kind with a workflow, and use every verb.
func checkOffices(t *testing.T, first, count uint64) {
	var used sync.Map
	var finished atomic.Uint64
	t.Cleanup(func() {
		for verb := range verbs {
			if _, isUsed := used.Load(verb); !isUsed && finished.Load() >= plainSeeds {
				t.Errorf("no record accepted %q", verb)
			}
		}
	})
	for seed := first; seed < first+count; seed++ {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			o := newOffice(t, seed)
			o.takeTurnOfKinds(seed)
			// Each office does a few things much more often than the others, so that they meet themselves and each other.
			names := slices.Sorted(maps.Keys(verbs))
			names = append(names, slices.Repeat([]string{pick(o, names...), pick(o, names...), pick(o, names...)}, 3)...)
			for range rounds {
				for _, kind := range kindsPerRound {
					o.create(kind)
				}
				o.finishFollowUps()
				for step, at := range o.random.Perm(len(names)) {
					if o.do(names[at]) {
						used.Store(names[at], true)
					}
					if step == len(names)/2 || step == len(names)-1 {
						o.compare()
					}
				}
			}
			finished.Add(1)
		})
	}
}

// takeTurnOfKinds creates records of the seed's share of the kinds. The first comparison includes that share, even where it is empty.
func (o *office) takeTurnOfKinds(seed uint64) {
	for at, kind := range o.Desk().Kinds() {
		if (uint64(at)+seed)%plainSeeds != 0 {
			o.compared[kind.Name] = nil
		} else if _, hasWorkflow := o.Desk().Workflow(kind.Name); hasWorkflow {
			o.create(kind.Name)
			o.create(kind.Name)
			if o.Settle(o.t); o.Tables().For(kind.Name).Len() == 0 {
				o.t.Errorf("no %s could be created", kind.Name)
			}
		}
	}
}

// comparison collects the places in which one person sees something else than the model expects.
type comparison struct {
	*office
	person      string
	differences []string
}

// compare repeats a comparison during which a background job has written. It leaves out the kinds whose records are as they were the
// last time.
func (o *office) compare() {
	var changed map[string]items
	differences := waittest.For(o.t, "an undisturbed comparison", func() ([]string, bool) {
		before := o.Store().Revision()
		o.Settle(o.t)
		c, all := &comparison{office: o}, o.items()
		changed = map[string]items{}
		for _, kind := range o.Desk().Kinds() {
			last, wasCompared := o.compared[kind.Name]
			if own := all.of(kind.Name); !kind.Has(trait.Internal) && (!wasCompared || !slices.Equal(last, own)) {
				changed[kind.Name] = own
			}
		}
		c.comparePortal(all)
		for _, c.person = range []string{o.ana, o.tom} {
			visible := all.where(func(i item) bool { return !i.isArchived && (!i.isRestricted || c.person == o.ana) })
			for _, kind := range slices.Sorted(maps.Keys(changed)) {
				c.compareKind(o.kind(kind), visible.of(kind))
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
	maps.Copy(o.compared, changed)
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
		if view != "all" && status == "" || (view == "mine" || view == "unassigned") && responsibleField(kind) == "" ||
			view == "team" && !kind.Has(trait.Assignable) {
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

var portalRow = regexp.MustCompile(`(?s)>([^<>]*Work \d+[^<]*)</a>.*?class="status (\w*)"`)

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
	slices.Sort(want)
	c.expect("the portal", got, want)
}
