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

// Past says how the three years before the sample organisation's last days are made. The same one gives the same records but for their ids.
type Past struct {
	Tickets  int // at least one. There is a computer for each tenth, and at least one for everybody
	Seed     uint64
	Language string
	Now      time.Time
}

// pastBatch is how many edits are handed over at a time.
const pastBatch = 500

// GeneratePast gives the edits of the starter pack and of the sample organisation with its past, oldest first, to keep, and ends with its first error.
func GeneratePast(d *desk.Desk, actor desk.Actor, past Past, keep func([]record.Draft) error) error {
	pack, err := starterPack(d, actor, past.Language)
	if err != nil {
		return err
	}
	c := &chronicle{sampler: pack.sampler(past.Language, past.Now), tickets: past.Tickets, dice: rand.New(rand.NewPCG(past.Seed, 0))}
	story, noStory := readStory("sample/*.yaml")
	events, noEvents := readStory("sample/past/*.yaml")
	if err := errors.Join(noStory, noEvents, yaml.UnmarshalWithOptions(pastVocabulary, &c.words, yaml.Strict())); err != nil {
		return err
	}
	// People come before what names them, and the last days after the years before, so that numbers rise with time.
	var cast, lastDays []sampleRecord
	for _, r := range slices.Concat(story, events) {
		if r.Kind == identity.Person || r.Change != "" {
			cast = append(cast, r)
		} else {
			lastDays = append(lastDays, r)
		}
	}
	cast = slices.Concat(cast, c.branches(), c.staff(), c.budgets())
	if err := errors.Join(c.name(cast), c.name(lastDays), c.tellAll(cast), c.handOver(keep)); err != nil {
		return err
	}
	for _, run := range []struct {
		count int
		make  func(n int) sampleRecord
	}{{c.computers(), c.computer}, {pastChanges, c.change}, {c.tickets, c.ticket}} {
		for n := range run.count {
			one := []sampleRecord{run.make(n)}
			err := errors.Join(c.name(one), c.tellAll(one))
			if err == nil && len(c.drafts) >= pastBatch {
				err = c.handOver(keep)
			}
			if err != nil {
				return err
			}
		}
	}
	if err := c.tellAll(lastDays); err != nil {
		return err
	}
	return c.handOver(keep)
}

func (s *starter) handOver(keep func([]record.Draft) error) error {
	drafts := s.drafts
	s.drafts = nil
	return keep(drafts)
}

// pastVocabulary holds the names and texts from which the history is drawn.
//
//go:embed pastwords.yaml
var pastVocabulary []byte
