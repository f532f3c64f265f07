package program

import (
	"slices"
	"strings"

	"holdfast/app/metriccache"
)

const figuresFile = "figures"

func (s *site) newTally() *metriccache.Tally {
	p := s.program
	return &metriccache.Tally{Config: metriccache.Config{
		Store: s.store, Desk: s.desk, Rules: s.factRules, File: p.folder.Path(figuresFile), Key: p.folder.Key, Now: p.config.Wall, Log: p.config.Log,
	}}
}

// factRules returns a text that changes whenever cached report data becomes invalid: with the program's version, with the configured
// workflows and SLAs, and with what the areas name.
func (s *site) factRules() string {
	rules := append([]string{s.program.config.Version, s.config.Words().Clockwork()}, s.lists.MetricInputs(s.tables)...)
	slices.Sort(rules)
	return strings.Join(rules, " ")
}
