package recordtests_test

import (
	"cmp"
	"net/http"
	"slices"
	"strconv"
	"testing"
	"time"

	"github.com/google/uuid"

	"holdfast/app/apptest"
	"holdfast/backend/core/testtier"
	"holdfast/backend/core/waittest"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm"
	"holdfast/backend/itsm/access"
	changeservice "holdfast/backend/itsm/change/service"
	"holdfast/backend/itsm/connection"
	"holdfast/backend/itsm/contract"
	"holdfast/backend/itsm/directory"
	"holdfast/backend/itsm/finance"
	"holdfast/backend/itsm/governance"
	"holdfast/backend/itsm/maintenance"
	"holdfast/backend/itsm/reporting"
	"holdfast/backend/itsm/ticket"
	"holdfast/backend/site"
	"holdfast/backend/site/conflict"
)

// genericClient creates and edits records using only the metadata that the API publishes about their kinds.
type genericClient struct {
	kinds []site.KindDetail
	pairs map[string][2]string // two ids per kind, for use as the values of reference fields
	rates int
	names int // the number of titles and codes that were given out
}

// constrainedValues holds two valid values for each field that does not accept every value of its type.
var constrainedValues = map[string][2]string{
	governance.FieldEmptyList:    {"incident", "request"},
	reporting.FieldMetric:        {"first_response", "resolution"}, // these take a statistic
	reporting.FieldTarget:        {"4 h", "8 h"},
	governance.FieldRate:         {"0.3", "2"},
	identity.FieldZone:           {"Europe/Paris", "Asia/Tokyo"},
	identity.FieldHolidayRegion:  {"FR", "DE-BY"},
	"base_currency":              {"USD", "CHF"},
	finance.FieldRate:            {"0.9", "1,1"},
	governance.FieldRetainedKind: {"incident", "request"},
	connection.FieldIssuer:       {"https://one.example", "https://two.example"},
	governance.FieldAwareAt:      {"2026-03-10T12:00:00Z", "2026-03-11T12:00:00Z"}, // before the breach is reported
	maintenance.FieldMin:         {"1", "2"},
	maintenance.FieldMax:         {"8", "9"},
	contract.FieldRenewal:        {"ends", "quarter"}, // these need no term

	connection.FieldTenant:       {"one.example", "two.example"},
	connection.FieldClient:       {"11111111-1111-4111-8111-111111111111", "22222222-2222-4222-8222-222222222222"},
	directory.FieldAdministrator: {"one@example.org", "two@example.org"},
	access.FieldPushContact:      {"one@example.org", "two@example.org"},
	connection.FieldSignInURL:    closedAddresses,
	connection.FieldGraphURL:     closedAddresses,
	connection.FieldAdminAPIURL:  closedAddresses,
}

// closedAddresses are valid URLs at which nothing can listen.
var closedAddresses = [2]string{"https://127.0.0.1:0", "https://127.0.0.2:0"}

// sampleValue returns one of two different valid values for a field; which is 0 or 1.
func (c *genericClient) sampleValue(t *testing.T, p *apptest.App, field site.FieldMeta, which int) any {
	t.Helper()
	if both, particular := constrainedValues[field.Name]; particular {
		return both[which]
	}
	if len(field.Choices) > 0 {
		return field.Choices[which%len(field.Choices)].Key
	}
	if field.Name == identity.FieldTitle || field.Name == identity.FieldCode { // those of locations and sites cannot be used twice
		c.names++
		return "N" + strconv.Itoa(c.names)
	}
	switch record.Type(field.Type) {
	case record.TypeText, record.TypeMarkdown, record.TypeChoice:
		return []string{"one", "two"}[which]
	case record.TypeRef:
		return c.recordPair(t, p, cmp.Or(field.Target, "incident"))[which]
	case record.TypeFlag:
		return which == 0
	case record.TypeInteger, record.TypeMoney:
		return which + 5 // the shortest idle timeout
	case record.TypeInstant: // in the future, or the leader would expire the record and add a third value to the conflict
		return time.Now().UTC().Truncate(24*time.Hour).AddDate(0, 0, 30+2*startsBefore(field.Name)+which).Format(time.RFC3339)
	}
	return map[string]any{"text": []string{"one", "two"}[which]}
}

// startsBefore returns how many dates must precede that of a field, in any kind.
func startsBefore(name string) (count int) {
	for _, kind := range itsm.Kinds() {
		if field, _ := kind.Field(name); field.Start != "" {
			count = max(count, 1+startsBefore(field.Start))
		}
	}
	return count
}

// blindEdit returns the operations that set a field as if none of its current values had been seen.
func (c *genericClient) blindEdit(t *testing.T, p *apptest.App, field site.FieldMeta, which int) []any {
	t.Helper()
	change := map[string]any{"op": "set", "field": field.Name, "value": c.sampleValue(t, p, field, which), "seen": []string{}}
	if field.Rule == string(record.RuleText) {
		change["op"], change["base"] = "text", ""
	}
	changes := []any{change}
	if reason := reasonFields[field.Name]; reason != "" {
		changes = append(changes, map[string]any{"op": "set", "field": reason, "value": "The director asked for it.", "seen": []string{}})
	}
	return changes
}

// reasonFields maps each field that can be overridden to the field that must say why.
var reasonFields = map[string]string{trait.FieldPriority: trait.FieldPriorityReason, ticket.FieldDueOverride: ticket.FieldDueReason}

// recordPair returns the ids of two records of a kind, creating them on first use.
func (c *genericClient) recordPair(t *testing.T, p *apptest.App, kind string) [2]string {
	t.Helper()
	if both, done := c.pairs[kind]; done {
		return both
	}
	c.pairs[kind] = [2]string{} // stops the recursion for kinds that refer to each other
	c.pairs[kind] = [2]string{c.create(t, p, kind, 0), c.create(t, p, kind, 1)}
	return c.pairs[kind]
}

// create creates a record with the fields that its kind requires, and returns its id.
func (c *genericClient) create(t *testing.T, p *apptest.App, name string, which int) string {
	t.Helper()
	at := slices.IndexFunc(c.kinds, func(k site.KindDetail) bool { return k.Name == name })
	kind := c.kinds[at]
	fields := map[string]any{}
	for _, field := range kind.Fields {
		if slices.Contains(kind.Asked, field.Name) {
			fields[field.Name] = c.sampleValue(t, p, field, which)
		}
	}
	if name == finance.KindRate || name == finance.KindLabourRate { // only one can begin on a day
		c.rates++
		fields[finance.FieldFrom] = p.Clock.Day(-c.rates)
	}
	return apptest.Post[site.RecordView](t, p, "/records/"+name, map[string]any{"fields": fields}).ID
}

// conflictsOf returns the open conflicts of a record, by field.
func conflictsOf(t *testing.T, p *apptest.App, id record.ID) map[string]conflict.ConflictView {
	t.Helper()
	found := map[string]conflict.ConflictView{}
	for _, one := range apptest.Get[conflict.ConflictReview](t, p, "/conflicts").Conflicts {
		if one.Record.ID == id.String() {
			found[one.Field] = one
		}
	}
	return found
}

// withDependentFieldsApart lists a kind again for a field that needs a record of its own. A new currency waits while an amount is in
// conflict, and settling an address rewrites the former ones. The scheduler cancels an inspection with a trigger that no plan calls for.
func withDependentFieldsApart(kinds []site.KindDetail) (all []site.KindDetail) {
	for _, kind := range kinds {
		at := slices.IndexFunc(kind.Fields, func(f site.FieldMeta) bool {
			return f.Name == record.FieldCurrency || f.Name == identity.FieldFormerEmails || f.Name == maintenance.FieldTrigger
		})
		if apart := kind; at >= 0 {
			apart.Fields, kind.Fields = kind.Fields[at:at+1], slices.Delete(slices.Clone(kind.Fields), at, at+1)
			all = append(all, apart)
		}
		all = append(all, kind)
	}
	return all
}

// conflictingRules are the merge rules under which concurrent edits of a field cause a conflict.
var conflictingRules = []record.Rule{record.RuleRegister, record.RuleText, record.RuleUnique}

// For every kind and every field that two people can edit concurrently, a conflict is listed for review and can be resolved there.
func TestEveryConflictIsShownAndCanBeResolved(t *testing.T) {
	testtier.Slow(t)
	p := apptest.New(t)
	c := &genericClient{kinds: apptest.Get[site.KindList](t, p, "/kinds").Kinds, pairs: map[string][2]string{}}
	for _, kind := range withDependentFieldsApart(c.kinds) {
		if !kind.May.Create {
			t.Logf("%s: nobody makes one", kind.Name)
			continue
		}
		id := record.ID(uuid.MustParse(c.create(t, p, kind.Name, 0)))
		// Restricting the record to somebody else's team would hide it, and its conflicts with it.
		if at := slices.IndexFunc(kind.Fields, func(f site.FieldMeta) bool { return f.Name == record.FieldRestrictedTo }); at >= 0 {
			kind.Fields = slices.Delete(slices.Clone(kind.Fields), at, at+1)
		}
		refused := map[string]string{}
		for _, field := range kind.Fields {
			from := c
			if field.Name == "includes" { // a step cannot include the plans that it belongs to
				from = &genericClient{kinds: c.kinds, pairs: map[string][2]string{}}
			}
			if field.Name == identity.FieldSuccessorSite { // successors need codes of their own
				from = &genericClient{pairs: map[string][2]string{"site": {
					p.Create(t, "site", apptest.Fields{"title": "Berlin", "code": "BER"}),
					p.Create(t, "site", apptest.Fields{"title": "Oslo", "code": "OSL"}),
				}}}
				p.Settle(t)
			}
			for which := range 2 {
				change := map[string]any{"changes": from.blindEdit(t, p, field, which)}
				if answer := p.Request(t, http.MethodPost, "/records/"+id.String()+"/changes", change); answer.Code != http.StatusOK {
					refused[field.Name] = answer.Body.String()
				}
			}
		}
		p.WaitCommitted(t)
		state, err := p.Store().View(id)
		if err != nil {
			t.Fatal(err)
		}
		shown, responses := conflictsOf(t, p, id), map[string]string{}
		for _, field := range kind.Fields {
			held := state.Fields[field.Name]
			if kind.Name == governance.KindGrant && slices.Contains([]string{governance.FieldHolder, governance.FieldRight}, field.Name) {
				// these fields are immutable, so they cannot conflict
				apptest.AssertContains(t, refused[field.Name], "cannot be changed after it has been requested")
				continue
			}
			if len(held.Conflicts()) == 0 {
				if !field.ReadOnly && slices.Contains(conflictingRules, record.Rule(field.Rule)) {
					t.Errorf("%s: the test brings no conflict about in %s: %.300s", kind.Name, field.Name, refused[field.Name])
				}
				continue
			}
			conflict, listed := shown[field.Name]
			if !listed {
				t.Errorf("%s: the conflict in %s is not shown", kind.Name, field.Name)
				continue
			}
			settle := map[string]any{"op": "set", "field": field.Name, "value": conflict.Others[0].Value, "seen": conflict.Seen}
			if conflict.Rule == string(record.RuleText) {
				settle = map[string]any{
					"op": "text", "field": field.Name, "value": conflict.Others[0].Value, "base": conflict.Shown.Value,
					"seen": conflict.Seen,
				}
			}
			responses[field.Name] = p.Request(t, http.MethodPost, "/records/"+id.String()+"/changes", map[string]any{
				"action": "settle", "changes": []any{settle},
			}).Body.String()
		}
		p.WaitCommitted(t)
		remaining := conflictsOf(t, p, id)
		for name, response := range responses {
			if _, still := remaining[name]; still {
				t.Errorf("%s: the conflict in %s cannot be settled: %s", kind.Name, name, response)
			}
		}
	}
}

// One person archives a ticket offline while another edits it.
func TestArchiveConflictCanBeResolved(t *testing.T) {
	p := apptest.New(t, apptest.Joinable())
	q := p.AddDesktop(t, "Ben")
	p.Promote(t, q)
	for _, archived := range []bool{true, false} {
		id := p.ReportIncident(t)
		q.WaitForField(t, id.String(), "title", apptest.ReportedTitle)
		p.WaitCommitted(t)
		q.GoOffline(t)
		q.Mutate(t, id, record.Mutation{Op: record.OpArchive})
		p.Rename(t, id, "Still edited")
		q.GoOnline(t)
		q.WaitCommitted(t)
		q.WaitForField(t, id.String(), "title", "Still edited")
		conflict, shown := conflictsOf(t, q, id)[record.FieldArchived]
		if !shown {
			t.Fatal("nobody sees that it is archived and still edited")
		}
		if conflict.Shown.By == nil || len(conflict.Others) != 1 || conflict.Others[0].By == nil {
			t.Errorf("it does not say who: %+v", conflict)
		}
		q.Request(t, http.MethodPost, "/records/"+id.String()+"/changes", map[string]any{
			"action":  "settle",
			"changes": []any{map[string]any{"op": "set", "field": "archived", "value": archived, "seen": conflict.Seen}},
		})
		waittest.For(t, "no conflicts on either device", func() (any, bool) {
			here := conflictsOf(t, p, id)
			there := conflictsOf(t, q, id)
			return []any{here, there}, len(here) == 0 && len(there) == 0
		})
		state, err := p.Store().View(id)
		if err != nil || state.Archived != archived {
			t.Errorf("it is archived: %v, want %v (%v)", state.Archived, archived, err)
		}
	}
}

// Answering the risk questions of a change one after the other must not cause a conflict.
func TestRiskAnswersCauseNoConflict(t *testing.T) {
	p := apptest.New(t)
	c := &genericClient{kinds: apptest.Get[site.KindList](t, p, "/kinds").Kinds, pairs: map[string][2]string{}}
	id := c.create(t, p, "change", 0)
	risk := apptest.Get[changeservice.RiskView](t, p, "/changes/"+id+"/risk")
	for _, question := range risk.Questions {
		risk = apptest.Post[changeservice.RiskView](
			t, p, "/changes/"+id+"/risk", map[string]any{"answers": map[string]int{question.Key: 1}},
		)
	}
	if open := conflictsOf(t, p, record.ID(uuid.MustParse(id))); len(open) > 0 || risk.Risk == "" {
		t.Errorf("the risk is %q, and these wait for a decision: %v", risk.Risk, open)
	}
}
