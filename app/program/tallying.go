package program

import (
	"fmt"
	"slices"
	"strings"

	"holdfast/app/metriccache"
	"holdfast/backend/engine/query"
	"holdfast/backend/itsm/catalog"
)

const figuresFile = "figures"

func (s *site) newTally() *metriccache.Tally {
	p := s.program
	return &metriccache.Tally{Config: metriccache.Config{
		Store: s.store, Desk: s.desk, Rules: s.factRules, File: p.path(figuresFile), Key: p.key, Now: p.config.Wall, Log: p.config.Log,
	}}
}

// factRules changes with the program, with the clocks of the configuration, and when a service names another service level.
func (s *site) factRules() string {
	rules, services := []string{s.program.config.Version, s.config.Words().Clockwork()}, s.tables.For(catalog.Service)
	for _, id := range services.Having(nil) {
		if row, listed := services.Row(id); listed && !slices.Contains(services.Values(&row, catalog.FieldSLA), query.None) {
			rules = append(rules, fmt.Sprint(id, services.Values(&row, catalog.FieldSLA)))
		}
	}
	slices.Sort(rules)
	return strings.Join(rules, " ")
}
