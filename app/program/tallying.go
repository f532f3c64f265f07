package program

import (
	"fmt"
	"slices"
	"strings"

	"holdfast/app/tally"
	"holdfast/backend/catalog"
	"holdfast/backend/query"
)

const figuresFile = "figures"

func (s *site) newTally() *tally.Tally {
	p := s.program
	return &tally.Tally{Config: tally.Config{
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
