package impact_test

import (
	"context"
	"encoding/binary"
	"fmt"
	"slices"
	"strings"
	"testing"

	"holdfast/backend/engine/impact"
	"holdfast/backend/engine/link"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/catalog"
)

var all = impact.Limits{Steps: impact.DepthMax, Records: impact.RecordsMax}

func id(n int) record.ID {
	var id record.ID
	binary.BigEndian.PutUint64(id[8:], uint64(n+1))
	return id
}

// landscape is a list of links such as "1 runs_on 2", which it answers from both sides.
type landscape []string

func (l landscape) relations(of record.ID, meanings []string) []impact.Relation {
	var found []impact.Relation
	for _, said := range l {
		var from, to int
		var as string
		if _, err := fmt.Sscan(said, &from, &as, &to); err != nil {
			panic(err)
		}
		meaning, _ := link.Of(as)
		if id(from) == of && slices.Contains(meanings, as) {
			found = append(found, impact.Relation{As: as, To: id(to)})
		}
		if id(to) == of && slices.Contains(meanings, meaning.Inverse) {
			found = append(found, impact.Relation{As: meaning.Inverse, To: id(from)})
		}
	}
	return found
}

func formatGraph(graph impact.Graph) string {
	var words []string
	for _, node := range graph.Nodes {
		word := fmt.Sprintf("%d@%d", node.ID[15]-1, node.Steps)
		if node.Degraded {
			word += "~"
		}
		words = append(words, word)
	}
	for _, edge := range graph.Edges {
		if edge.Cycle {
			words = append(words, fmt.Sprintf("%d↺%d", edge.From[15]-1, edge.To[15]-1))
		}
	}
	return strings.Join(words, " ")
}

func TestAWalkFollowsWhatBreaksOrWhatIsNeeded(t *testing.T) {
	// Mail (1) depends on a machine (2) that runs on a cluster (3), of which a disk shelf (4) is a part; a vault (5) backs the machine
	// up; a switch (6) is beside.
	site := landscape{"1 depends_on 2", "2 runs_on 3", "4 part_of 3", "2 backed_up_by 5", "3 connected_to 6", "7 depends_on 6"}
	for _, c := range []struct {
		from      int
		direction impact.Direction
		steps     int
		want      string
	}{
		{3, impact.Breaks, 9, "3@0 2@1 4@1 1@2 6@1~"},
		{3, impact.Breaks, 1, "3@0 2@1 4@1 6@1~"},
		{1, impact.Needs, 9, "1@0 2@1 3@2 5@2~"},
		{5, impact.Breaks, 9, "5@0 2@1~"}, // without its backup the machine still works, and so does mail
		{4, impact.Breaks, 9, "4@0"},
		{9, impact.Needs, 9, "9@0"},
	} {
		graph := impact.Walk([]record.ID{id(c.from)}, c.direction, site.relations, impact.Limits{Steps: c.steps, Records: 100})
		if got := formatGraph(graph); got != c.want {
			t.Errorf("%s of %d within %d steps: %s, want %s", c.direction, c.from, c.steps, got, c.want)
		}
		if graph.DepthExceeded != (c.from == 3 && c.steps == 1) {
			t.Errorf("%s of %d within %d steps: further is %t", c.direction, c.from, c.steps, graph.DepthExceeded)
		}
	}
}

func TestCycleEndsTheWalkAndIsMarked(t *testing.T) {
	ring := landscape{"1 depends_on 2", "2 depends_on 3", "3 depends_on 1", "4 depends_on 2", "4 depends_on 3"}
	if got := formatGraph(impact.Walk([]record.ID{id(1)}, impact.Needs, ring.relations, all)); got != "1@0 2@1 3@2 3↺1" {
		t.Error(got)
	}
	// Two paths to one record are not a cycle.
	fork := landscape{"1 depends_on 2", "1 depends_on 3", "2 depends_on 4", "3 depends_on 4"}
	if got := formatGraph(impact.Walk([]record.ID{id(1)}, impact.Needs, fork.relations, all)); got != "1@0 2@1 3@1 4@2" {
		t.Error(got)
	}
}

func TestWalkRespectsItsLimits(t *testing.T) {
	var star landscape
	for n := range 20 {
		star = append(star, fmt.Sprintf("%d runs_on 0", n+1))
	}
	graph := impact.Walk([]record.ID{id(0)}, impact.Breaks, star.relations, impact.Limits{Steps: 2, Records: 5})
	if len(graph.Nodes) != 5 || len(graph.Edges) != 4 || !graph.Truncated {
		t.Errorf("%d records, %d edges, cut: %t", len(graph.Nodes), len(graph.Edges), graph.Truncated)
	}
}

// assetFleet is 10,000 assets for the query tables. Each depends on three earlier ones, and so all depend on the first.
type assetFleet struct{ assets, relations int }

func (f assetFleet) EachView(_ context.Context, yield func(*record.State) error) error {
	for n := range f.assets {
		var links []record.Element
		for along := range f.relations / f.assets {
			if on := (n - 1) / (along + 2); n > 0 {
				links = append(links, record.Element{Value: record.Link{As: link.DependsOn, To: id(on)}.Value()})
			}
		}
		state := &record.State{
			ID:     id(n),
			Kind:   asset.Asset,
			Space:  record.SiteSpace("LYO"),
			Fields: map[string]record.Field{record.FieldLinks: {Elements: links}},
		}
		if err := yield(state); err != nil {
			return err
		}
	}
	return nil
}

func BenchmarkWalk(b *testing.B) {
	tables := query.NewTables(query.TablesConfig{
		Store: assetFleet{10_000, 30_000}, Kinds: append(asset.Kinds(), catalog.Kinds()...),
		Phase:       func(*record.State) string { return "open" },
		Provisional: func(*record.State) string { return "" }, Parked: func(record.ID) int { return 0 },
	})
	if _, err := tables.Load(b.Context()); err != nil {
		b.Fatal(err)
	}
	for b.Loop() {
		if graph := impact.Walk([]record.ID{id(0)}, impact.Breaks, tables.Relations, all); len(graph.Nodes) != 10_000 {
			b.Fatalf("%d of 10,000 assets depend on the first one", len(graph.Nodes))
		}
	}
}
