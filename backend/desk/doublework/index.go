package doublework

import (
	"cmp"
	"maps"
	"slices"
	"sync"
	"time"

	"holdfast/backend/core/clock"
	"holdfast/backend/desk"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
)

// Source is what an index is computed from. The desk and the tables must not be filtered for a reader.
type Source struct {
	Desk   *desk.Desk
	Tables *query.Tables
	Rules  []Rule
	Now    time.Time
}

// Index keeps the claims and findings of all rules, and reads only the records that changed since its last use. The zero value is
// ready, and safe for concurrent use.
type Index struct {
	mu     sync.Mutex
	byRule map[string]*ruleIndex
}

type ruleIndex struct {
	cursors   map[string]query.UpdateCursor // by kind
	resources map[record.ID][]string        // what each record claims
	claims    map[string][]Claim            // by resource
	findings  map[string][]Finding          // by resource
	outdated  map[string]bool               // the resources whose findings must be computed again
}

// Find returns the findings of a rule, oldest first. They include restricted records, which the caller must filter.
func (x *Index) Find(s Source, rule *Rule) (findings []Finding, err error) {
	x.mu.Lock()
	defer x.mu.Unlock()
	records := s.Desk.Records()
	index := x.update(s, rule, records)
	isOver := func(claim Claim) bool { return !claim.isCurrent(s.Now) }
	for resource := range index.findings {
		if slices.ContainsFunc(index.claims[resource], isOver) {
			index.outdated[resource] = true
		}
	}
	for resource := range index.outdated {
		putOrDelete(index.claims, resource, slices.DeleteFunc(index.claims[resource], isOver))
		putOrDelete(index.findings, resource, rule.findAmong(records, index.claims[resource]))
	}
	if records.Err() != nil {
		return nil, records.Err()
	}
	clear(index.outdated)
	findings = slices.Concat(slices.Collect(maps.Values(index.findings))...)
	slices.SortFunc(findings, func(a, b Finding) int {
		return cmp.Or(byTime(a.Claims[0], b.Claims[0]), cmp.Compare(a.ID, b.ID), cmp.Compare(a.Claims[0].Resource, b.Claims[0].Resource))
	})
	// The same two edits can compete for several resources.
	return slices.CompactFunc(findings, func(a, b Finding) bool { return a.ID == b.ID }), nil
}

// competitors pairs new claims of one record with the claims that compete with them.
func (x *Index) competitors(s Source, rule *Rule, records *desk.RecordCache, claims []Claim) (pairs []pair) {
	x.mu.Lock()
	defer x.mu.Unlock()
	current := s.Desk.Records()
	index := x.update(s, rule, current, claims[0].Record) // the tables may not have the new edit yet
	records.Fail(current.Err())
	for _, claim := range claims {
		for _, other := range index.claims[claim.Resource] {
			if rule.compete(&claim, &other) && !isImported(records, &other) {
				pairs = append(pairs, pair{claim, other})
			}
		}
	}
	return pairs
}

// update returns the index of a rule with current claims, reading the changed records and the given ones. records must be empty, so that
// nothing in it is older than the tables. After a read error, the next call starts from scratch.
func (x *Index) update(s Source, rule *Rule, records *desk.RecordCache, changed ...record.ID) *ruleIndex {
	if x.byRule == nil {
		x.byRule = map[string]*ruleIndex{}
	}
	index := x.byRule[rule.Name]
	if index == nil {
		index = &ruleIndex{cursors: map[string]query.UpdateCursor{}}
		x.byRule[rule.Name] = index
	}
	startsOver := false
	for i, kind := range slices.Concat(rule.Kinds, rule.DependsOn) {
		ids, next, isKnown := s.Tables.UpdatedSince(kind, index.cursors[kind])
		index.cursors[kind] = next
		switch isDependency := i >= len(rule.Kinds); {
		case isKnown && len(ids) == 0:
		case isDependency && rule.Shortfall != nil:
			for resource := range index.claims {
				index.outdated[resource] = true
			}
		case isDependency || !isKnown:
			startsOver = true
		default:
			for _, id := range ids {
				index.put(id, nil)
			}
			changed = append(changed, rule.candidates(s, records, kind, ids)...)
		}
	}
	if startsOver {
		*index = ruleIndex{index.cursors, map[record.ID][]string{}, map[string][]Claim{}, map[string][]Finding{}, map[string]bool{}}
		for _, kind := range rule.Kinds {
			changed = append(changed, rule.candidates(s, records, kind, nil)...)
		}
	}
	for _, id := range changed {
		index.put(id, rule.claimsOf(records, id, s.Now))
	}
	if records.Err() != nil {
		delete(x.byRule, rule.Name)
	}
	return index
}

// candidates returns the records of a kind that can have current claims, among the given ones unless that is nil.
func (r *Rule) candidates(s Source, records *desk.RecordCache, kind string, among []record.ID) []record.ID {
	q := query.Request{
		Only: among, Filters: map[string][]string{query.FacetKind: {kind}},
		Ranges: map[string][]query.Range{query.OrderChanged: {{From: clock.At(s.Now.Add(-maxAge))}}},
	}
	if r.Candidates != nil {
		r.Candidates(kind, &q)
	}
	ids, err := s.Tables.For(kind).Select(q)
	records.Fail(err)
	return ids
}

// put replaces the claims of a record.
func (x *ruleIndex) put(id record.ID, claims []Claim) {
	for _, resource := range x.resources[id] {
		x.claims[resource] = slices.DeleteFunc(x.claims[resource], func(claim Claim) bool { return claim.Record == id })
		x.outdated[resource] = true
	}
	var resources []string
	for _, claim := range claims {
		x.claims[claim.Resource] = append(x.claims[claim.Resource], claim)
		x.outdated[claim.Resource] = true
		resources = append(resources, claim.Resource)
	}
	putOrDelete(x.resources, id, slices.Compact(resources))
}

func putOrDelete[K comparable, V any](lists map[K][]V, key K, list []V) {
	if lists[key] = list; len(list) == 0 {
		delete(lists, key)
	}
}
