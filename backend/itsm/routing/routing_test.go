package routing

import (
	"testing"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
)

func TestChoose(t *testing.T) {
	ana, ben, cem, gone := record.ID{1}, record.ID{2}, record.ID{4}, record.ID{3}
	team := []Candidate{{cem, 1}, {ana, 1}, {ben, 5}}
	for name, c := range map[string]struct {
		method         string
		previous, want record.ID
	}{
		"the first turn":                    {identity.AssignRoundRobin, record.ID{}, ana},
		"round robin ignores the load":      {identity.AssignRoundRobin, ana, ben},
		"the turns wrap around":             {identity.AssignRoundRobin, cem, ana},
		"the previous assignee has left":    {identity.AssignRoundRobin, gone, cem},
		"the least loaded take turns":       {identity.AssignByLoad, ana, cem},
		"the least loaded wrap around, too": {identity.AssignByLoad, cem, ana},
	} {
		if got := Choose(c.method, team, c.previous); got != c.want {
			t.Errorf("%s: chose %v, want %v", name, got, c.want)
		}
	}
	if got := Choose(identity.AssignByLoad, nil, ana); got != (record.ID{}) {
		t.Errorf("chose %v from nobody", got)
	}
}

func TestSuggest(t *testing.T) {
	with := func(value string, overlap float64, length int) Neighbour {
		return Neighbour{Overlap: overlap, Length: length, Values: map[string]string{"team": value}}
	}
	for name, c := range map[string]struct {
		neighbours         []Neighbour
		want               string // empty if nothing is shown
		agreeing, compared int
	}{
		"a majority":                  {[]Neighbour{with("a", .4, 0), with("b", .4, 0), with("b", .4, 0), with("", .9, 0)}, "b", 2, 3},
		"a tie":                       {[]Neighbour{with("a", .6, 0), with("b", .6, 0)}, "", 1, 2},
		"one very similar ticket":     {[]Neighbour{with("a", .9, 0), with("b", .2, 0), with("b", .2, 0)}, "a", 1, 1},
		"one slightly similar ticket": {[]Neighbour{with("a", .3, 0)}, "", 1, 1},
		"a complete match":            {[]Neighbour{with("a", 1, 0), with("b", .8, 0), with("b", .8, 0), with("b", .8, 0)}, "a", 1, 1},
		"a long complete match":       {[]Neighbour{with("a", 1, 2000), with("b", .5, 0), with("b", .5, 0)}, "a", 1, 1},
		"incidental words":            {[]Neighbour{with("a", .05, 0), with("a", .05, 0)}, "", 0, 0},
		"long conversations":          {[]Neighbour{with("a", .6, 9000), with("a", .6, 9000), with("b", .5, 50)}, "b", 1, 1},
	} {
		got := Suggest(c.neighbours, "team")
		if got.IsConfident != (c.want != "") || got.IsConfident && got.Value != c.want || len(got.Agreeing) != c.agreeing ||
			got.Compared != c.compared {
			t.Errorf("%s: got %+v", name, got)
		}
	}
}
