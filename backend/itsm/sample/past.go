package sample

import (
	_ "embed"
	"errors"
	"math/rand/v2"
	"slices"
	"time"

	"github.com/goccy/go-yaml"

	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
)

// Past configures the three years of history before the sample organisation's recent days. Equal values produce the same records, apart
// from their ids.
type Past struct {
	Tickets  int // at least one; there is a computer for every ten tickets, and at least one for each person
	Seed     uint64
	Language string
	Now      time.Time
	Today    bool // adds the busy day in sample/today
}

// pastBatch is how many edits are saved at a time.
const pastBatch = 500

// GeneratePast passes the edits of the starter pack and of the sample organisation with its history to save, in batches, oldest first.
// It stops at the first error.
func GeneratePast(d *desk.Desk, actor desk.Actor, past Past, save func([]record.Draft) error) error {
	pack, err := starterPack(d, actor, past.Language)
	if err != nil {
		return err
	}
	c := &historyGenerator{
		sampler: pack.sampler(past.Language, past.Now), tickets: past.Tickets, random: rand.New(rand.NewPCG(past.Seed, 0)),
	}
	story, storyErr := readRecords("sample/*.yaml")
	events, eventsErr := readRecords("sample/past/*.yaml")
	if err := errors.Join(storyErr, eventsErr, yaml.UnmarshalWithOptions(pastVocabulary, &c.words, yaml.Strict())); err != nil {
		return err
	}
	if past.Today {
		today, err := readRecords("sample/today/*.yaml")
		if err != nil {
			return err
		}
		events = append(events, today...)
	}
	// People come before the records that refer to them, and the recent days after the earlier years, so that numbers rise with time.
	var first []sampleRecord
	last := c.problemsAndOutages()
	for _, r := range slices.Concat(story, events) {
		if r.Kind == identity.Person || r.Change != "" {
			first = append(first, r)
		} else {
			last = append(last, r)
		}
	}
	first = slices.Concat(first, c.branches(), c.staff(), c.budgets())
	if err := errors.Join(c.assignIDs(first), c.assignIDs(last), c.addRecords(first), c.flush(save)); err != nil {
		return err
	}
	for _, run := range []struct {
		count int
		make  func(n int) sampleRecord
	}{{c.computerCount(), c.computer}, {pastChanges, c.change}, {c.tickets, c.ticket}} {
		for n := range run.count {
			batch := []sampleRecord{run.make(n)}
			batch = append(batch, c.timeEntries(n, &batch[0])...)
			err := errors.Join(c.assignIDs(batch), c.addRecords(batch))
			if err == nil && len(c.drafts) >= pastBatch {
				err = c.flush(save)
			}
			if err != nil {
				return err
			}
		}
	}
	if err := c.addRecords(last); err != nil {
		return err
	}
	return c.flush(save)
}

// flush passes the collected drafts to save and forgets them.
func (s *starter) flush(save func([]record.Draft) error) error {
	drafts := s.drafts
	s.drafts = nil
	return save(drafts)
}

// pastVocabulary holds the names and texts from which the history is drawn.
//
//go:embed pastwords.yaml
var pastVocabulary []byte
