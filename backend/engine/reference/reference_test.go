package reference

import (
	"slices"
	"testing"

	"holdfast/backend/core/clock"
	"holdfast/backend/engine/record"
)

func TestANameMeansTheRecordThatHadItWhenItWasPublished(t *testing.T) {
	first, second := record.ID{1}, record.ID{2}
	passedOn := []Tenure{{Record: second, From: 30}, {Record: first, From: 10, To: 20}}
	for name, c := range map[string]struct {
		tenures   []Tenure
		published clock.Stamp
		want      []record.ID
	}{
		"nobody ever had it":              {nil, 15, nil},
		"renamed":                         {passedOn[1:], 15, []record.ID{first}},
		"taken by another record later":   {passedOn, 15, []record.ID{first}},
		"published before either existed": {passedOn, 0, []record.ID{first}},
		"published for the next record":   {passedOn, 25, []record.ID{second}},
		"published after it was taken":    {passedOn, 35, []record.ID{second}},
		"shared today": {
			[]Tenure{{Record: first, From: 10}, {Record: second, From: 30}}, 15, []record.ID{first, second},
		},
		"taken just before the rename": {
			[]Tenure{{Record: first, From: 10, To: 31}, {Record: second, From: 30}}, 15, []record.ID{first},
		},
		"given up by both": {[]Tenure{passedOn[1], {Record: second, From: 30, To: 40}}, 50, []record.ID{second}},
	} {
		if got := Resolve(c.tenures, func() clock.Stamp { return c.published }); !slices.Equal(got, c.want) {
			t.Errorf("%s: %v, want %v", name, got, c.want)
		}
	}
}
