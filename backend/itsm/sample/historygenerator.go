package sample

import (
	"cmp"
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/goccy/go-yaml"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/link"
	"holdfast/backend/itsm/ticket"
)

const (
	pastDays    = 3 * 365
	pastChanges = 72
	pastSites   = 3
	// pastPeople add up to 120 with the people of the recent days and the site's founder. The first ones work in IT, one for each team
	// at each site.
	pastPeople    = 112
	pastAgents    = 12
	workdayBegins = 8 * time.Hour
	workdayLasts  = 9 * time.Hour
)

var pastTeams = []string{"service-desk", "workplace", "network", "platform"}

// pastWords holds the texts from which the history is generated. Each any is a text in both languages.
type pastWords struct {
	Given, Family                        []string
	Departments, Remarks, Replies, Notes []any
	Branches                             []struct{ Code, Title, Zone string }
	Budgets                              []struct {
		Service, Amount string
		Title           any
	}
	Matters   []pastTemplate
	Changes   []pastTemplate
	BackedOut any `yaml:"backed_out"`
	Praise    []any
	Complaint any
}

// pastTemplate is a recurring type of ticket or change. Its texts may contain {computer}, {room} and {department}.
type pastTemplate struct {
	Kind, Service, Team, Category  string
	Title, Description, Resolution any
}

// historyGenerator generates the records of the past. Person n is at site n modulo 3, and computer n belongs to person n modulo
// pastPeople.
type historyGenerator struct {
	*sampler
	words    pastWords
	tickets  int
	random   *rand.Rand
	sites    []string
	workdays []time.Time
}

func pick[T any](c *historyGenerator, from ...T) T { return from[c.random.IntN(len(from))] }

// fieldsOf builds an ordered list of fields from alternating names and values.
func fieldsOf(pairs ...any) (fields yaml.MapSlice) {
	for pair := range slices.Chunk(pairs, 2) {
		fields = append(fields, yaml.MapItem{Key: pair[0], Value: pair[1]})
	}
	return fields
}

func personKey(n int) string { return "person-" + strconv.Itoa(n) }

func computerKey(n int) string { return "computer-" + strconv.Itoa(n) }

// agentKey returns the sample key of the agent who works for a team at the site with the given index.
func agentKey(team string, site int) string {
	return personKey(slices.Index(pastTeams, team)*pastSites + site)
}

func (c *historyGenerator) ago(at time.Time) string { return c.now.Sub(at).String() }

func (c *historyGenerator) daysAgo(days int) string { return c.ago(c.now.AddDate(0, 0, -days)) }

// branches returns the records of the additional sites, and fills c.sites with the codes of all sites.
func (c *historyGenerator) branches() (records []sampleRecord) {
	c.sites = []string{c.actor.Site}
	for _, branch := range c.words.Branches {
		if branch.Code != c.actor.Site && len(c.sites) < pastSites {
			c.sites = append(c.sites, branch.Code)
			fields := fieldsOf("title", branch.Title, "code", branch.Code, "zone", branch.Zone)
			records = append(records, sampleRecord{Key: branch.Code, Kind: identity.Site, Fields: fields})
		}
	}
	return records
}

// department returns the department of the person with the given index. Agents are in IT.
func (c *historyGenerator) department(person int) any {
	if person < pastAgents {
		return "IT"
	}
	return c.localise(c.words.Departments[person%len(c.words.Departments)])
}

// staff returns pastPeople person records with random names, spread over the sites. The first pastAgents are technicians and the others
// requesters.
func (c *historyGenerator) staff() (records []sampleRecord) {
	givens := len(c.words.Given)
	for n, name := range c.random.Perm(givens * len(c.words.Family))[:pastPeople] {
		given, family := c.words.Given[name%givens], c.words.Family[name/givens]
		login := strings.ToLower(given + "." + family)
		work := fieldsOf("roles", []any{"requester"})
		if n < pastAgents {
			work = fieldsOf("roles", []any{"technician"}, "team", pastTeams[n/pastSites])
		}
		records = append(records, sampleRecord{
			Key: personKey(n), Kind: identity.Person, Site: c.sites[n%pastSites], Ago: c.daysAgo(pastDays + 1),
			Fields: append(fieldsOf(
				"title", given+" "+family, "login", login, "email", login+"@example.org", "phone", fmt.Sprint("+49 30 5550 ", 200+n),
				"department", c.department(n),
			), work...),
		})
	}
	return records
}

// budgets returns a twelve-month budget for each service that the vocabulary names, starting about 200 days ago.
func (c *historyGenerator) budgets() (records []sampleRecord) {
	firstOfMonth := -200 - c.now.AddDate(0, 0, -200).Day() + 1
	for _, budget := range c.words.Budgets {
		records = append(records, sampleRecord{Key: "budget-" + budget.Service, Kind: "budget", Fields: fieldsOf(
			"title", budget.Title, "service", budget.Service, "amount", budget.Amount, "valid_from", firstOfMonth, "for_months", 12,
		)})
	}
	return records
}

func (c *historyGenerator) computerCount() int { return max(pastPeople, c.tickets/10) }

func (c *historyGenerator) computerName(n int) string {
	return fmt.Sprintf("%s-nb-%d", strings.ToLower(c.sites[n%pastPeople%pastSites]), 100+n)
}

// computer returns the nth laptop, with a random age and model, in use by a person at that person's site.
func (c *historyGenerator) computer(n int) sampleRecord {
	user, age, inches := n%pastPeople, pastDays+c.random.IntN(365), pick(c, 13, 14, 14, 16)
	return sampleRecord{Key: computerKey(n), Kind: "asset", Site: c.sites[user%pastSites], Ago: c.daysAgo(age), Fields: fieldsOf(
		"name", c.computerName(n), "class", "laptop", "status", "in_use", "user", personKey(user),
		"asset_tag", fmt.Sprintf("A-%05d", 1000+n), "serial", fmt.Sprintf("FB%d-%d", inches, 30000+n),
		"manufacturer", "Fenwick", "model", fmt.Sprint("Book ", inches), "supplier", "Brightline Systems",
		"purchased_at", -age, "price", fmt.Sprint(inches*90, ".00"), "warranty_until", 5*365-age,
	)}
}

// workingTimeAt returns the time at a fraction, from 0 to below 1, of all working hours up to yesterday.
func (c *historyGenerator) workingTimeAt(share float64) time.Time {
	if c.workdays == nil {
		year, month, today := c.now.Date()
		for day := today - pastDays; day < today; day++ {
			if midnight := time.Date(year, month, day, 0, 0, 0, 0, c.now.Location()); !isWeekend(midnight) {
				c.workdays = append(c.workdays, midnight)
			}
		}
	}
	day, part := math.Modf(share * float64(len(c.workdays)))
	return c.workdays[int(day)].Add(workdayBegins + time.Duration(part*float64(workdayLasts))).Truncate(time.Second)
}

func isWeekend(at time.Time) bool {
	return at.Weekday() == time.Saturday || at.Weekday() == time.Sunday
}

// randomTimeAfter returns a time in working hours that is typically the given delay later, and occasionally much more.
func (c *historyGenerator) randomTimeAfter(at time.Time, usually time.Duration) time.Time {
	at = at.Add(time.Minute + time.Duration(float64(usually)*math.Exp(1.4*c.random.NormFloat64()))).Truncate(time.Second)
	for {
		if hour := time.Duration(at.Hour()) * time.Hour; !isWeekend(at) && hour >= workdayBegins && hour < workdayBegins+workdayLasts {
			return at
		}
		at = at.Add(time.Hour)
	}
}

// change returns the nth of pastChanges closed standard changes, from a random template. About one in ten is backed out.
func (c *historyGenerator) change(n int) sampleRecord {
	template, at := pick(c, c.words.Changes...), c.workingTimeAt(float64(n)/pastChanges)
	agent, daysAgo := agentKey(template.Team, 0), int(c.now.Sub(at).Hours()/24)-5
	code, result := "successful", template.Resolution
	if c.random.IntN(10) == 0 {
		code, result = "backed_out", c.words.BackedOut
	}
	return sampleRecord{Key: "past", Kind: "change", Ago: c.ago(at), By: agent, Fields: fieldsOf(
		"title", template.Title, "type", "standard", "reason", template.Description, "owner", agent, "implementer", agent, "team",
		template.Team, "services", []any{template.Service}, "start", fmt.Sprint(-daysAgo, " 19:00"), "end", fmt.Sprint(-daysAgo, " 20:00"),
	),
		Then: []sampleStep{{
			Ago: c.daysAgo(daysAgo - 1), By: agent, Fields: fieldsOf("close_code", code, "result", result, "status", "closed"),
		}}}
}

// ticket returns the nth historical incident or request, from a random template, with its assignment, note, resolution, closure and
// sometimes a rating. Steps that would lie in the future are left out.
func (c *historyGenerator) ticket(n int) sampleRecord {
	// The first templates are the common ones.
	template := c.words.Matters[min(c.random.IntN(len(c.words.Matters)), c.random.IntN(len(c.words.Matters)))]
	computer := c.random.IntN(c.computerCount())
	requester := computer % pastPeople
	agent := agentKey(template.Team, requester%pastSites)
	named := strings.NewReplacer(
		"{computer}", c.computerName(computer), "{room}", strconv.Itoa(101+requester), "{department}", fmt.Sprint(c.department(requester)),
	)
	render := func(text any) string { return named.Replace(fmt.Sprint(c.localise(text))) }

	share := (float64(n) + c.random.Float64()) / float64(c.tickets)
	at := c.workingTimeAt(share + math.Sin(share*30*math.Pi)/(120*math.Pi)) // busy and quiet months
	r := sampleRecord{
		Key: "past", Kind: cmp.Or(template.Kind, ticket.Incident), Site: c.sites[requester%pastSites], Ago: c.ago(at),
		By: personKey(requester),
		Fields: fieldsOf(
			"title", render(template.Title), "description", render(template.Description)+" "+render(pick(c, c.words.Remarks...)),
			"caller", personKey(requester), "service", template.Service, "team", template.Team, "category", template.Category,
			"impact", pick(c, 3, 3, 3, 3, 3, 2, 2, 2, 2, 1), "urgency", pick(c, 3, 3, 3, 2, 2, 2, 2, 1), "channel",
			pick(c, "email", "self_service", "phone"),
		),
	}
	if template.Service == "computers" {
		r.Links = map[string][]string{link.Affects: {computerKey(computer)}}
	}
	working, done := "in_progress", "resolved"
	if r.Kind == ticket.Request {
		working, done = "in_fulfilment", "fulfilled"
	}
	then := func(when time.Time, step sampleStep) {
		at = when
		if at.Before(c.now) {
			step.Ago, step.By = c.ago(at), cmp.Or(step.By, agent)
			r.Then = append(r.Then, step)
		}
	}
	then(c.randomTimeAfter(at, 20*time.Minute), sampleStep{
		Fields: fieldsOf("assignee", agent, "status", working), Replies: pick(c, c.words.Replies...),
	})
	then(c.randomTimeAfter(at, time.Hour), sampleStep{Notes: render(pick(c, c.words.Notes...))})
	then(c.randomTimeAfter(at, 12*time.Hour), sampleStep{
		Fields: fieldsOf("status", done, "resolution_code", "solved", "resolution_text", render(template.Resolution)),
	})
	if c.random.IntN(5) == 0 {
		then(at.Add(time.Hour), sampleStep{By: personKey(requester), Rating: c.rating()})
	}
	then(at.AddDate(0, 0, 5), sampleStep{Fields: fieldsOf("status", "closed")})
	return r
}

// rating returns a random, mostly good, satisfaction rating with a matching comment.
func (c *historyGenerator) rating() *ticket.Rating {
	rating := &ticket.Rating{
		Mark: pick[int64](c, 5, 5, 5, 5, 5, 5, 4, 4, 4, 4, 3, 2), Text: fmt.Sprint(c.localise(pick(c, c.words.Praise...))),
	}
	rating.Recommend = new(2*rating.Mark - c.random.Int64N(2))
	if rating.Mark < 4 {
		rating.Text = fmt.Sprint(c.localise(c.words.Complaint))
	}
	return rating
}
