// Package impact follows how assets, services and whatever else is related hang together: what breaks if one of them fails, and what it needs to work.
package impact

import (
	"holdfast/backend/engine/link"
	"holdfast/backend/engine/record"
)

// Direction is what somebody asks about a record.
type Direction string

// The directions.
const (
	Breaks Direction = "breaks" // what breaks if it fails
	Needs  Direction = "needs"  // what it needs to work
)

// follows says for each direction which relations lead on, by what the record at hand is to the next one. Firm ones carry a failure further. The others are shown
// and end there: whoever loses a backup or one of its connections still works.
var follows = map[Direction]map[string]struct{ firm bool }{
	Breaks: {link.Hosts: {true}, link.NeededBy: {true}, link.HasPart: {true}, link.BacksUp: {}, link.ConnectedTo: {}},
	Needs: {
		link.RunsOn:     {true},
		link.DependsOn:  {true},
		link.PartOf:     {true},
		link.BackedUpBy: {},
	}, // of two that are connected nobody says which needs the other
}

// Followed gives the relations that lead on in a direction, in a steady order.
func Followed(direction Direction) []string {
	var keys []string
	for _, meaning := range link.Meanings() {
		if _, leads := follows[direction][meaning.Key]; leads {
			keys = append(keys, meaning.Key)
		}
	}
	return keys
}

// Relation is what one record is to another.
type Relation struct {
	As string // the key of a meaning, as seen from the record that was asked about
	To record.ID
}

// Relations gives what a record is to others, whichever of them says it, by meanings that were asked for.
type Relations func(of record.ID, meanings []string) []Relation

// Node is a record that was reached.
type Node struct {
	ID    record.ID
	Steps int // from where the walk began
	// Loose says that it goes on working: it loses a backup or a connection only.
	Loose bool
}

// Edge leads from a record to one that hangs on it, or that it needs.
type Edge struct {
	From, To record.ID
	As       string // what From is to To
	Loose    bool
	// Circle says that it leads back to a record that led here: the walk ended with it.
	Circle bool
}

// Graph is what a walk found.
type Graph struct {
	Nodes []Node // those where it began first, then the nearest first
	Edges []Edge
	// Further says that more hangs on the last ones than the depth allows to see, Cut that there are more records than the walk takes in.
	Further, Cut bool
}

// Limits bound a walk.
type Limits struct {
	Steps   int
	Records int
}

// DepthMax is how many steps away people can ask for, RecordsMax how many records a walk takes in.
const (
	DepthMax   = 20
	RecordsMax = 20_000
)

// Walk follows the relations from some records on, each record once. What breaks, or is needed, comes first, the nearest before the others.
func Walk(from []record.ID, direction Direction, relations Relations, limits Limits) Graph {
	w := walk{place: map[record.ID]int{}, limits: limits}
	for _, id := range from {
		w.reach(id, 0, false)
	}
	meanings := Followed(direction)
	var loose []Edge
	for at := 0; at < len(w.graph.Nodes); at++ {
		node := w.graph.Nodes[at]
		for _, relation := range relations(node.ID, meanings) {
			edge := Edge{From: node.ID, To: relation.To, As: relation.As}
			if edge.Loose = !follows[direction][relation.As].firm; edge.Loose {
				loose = append(loose, edge)
			} else {
				w.follow(edge, node.Steps+1)
			}
		}
	}
	w.markCircles()
	w.addLoose(loose)
	return w.graph
}

type walk struct {
	graph  Graph
	place  map[record.ID]int // of a node
	limits Limits
}

// follow takes an edge in with the record that it leads to, as far as the limits allow.
func (w *walk) follow(edge Edge, steps int) {
	if w.reach(edge.To, steps, edge.Loose) {
		w.graph.Edges = append(w.graph.Edges, edge)
	}
}

func (w *walk) reach(id record.ID, steps int, loose bool) bool {
	if _, known := w.place[id]; known {
		return true
	}
	if steps > w.limits.Steps {
		w.graph.Further = true
		return false
	}
	if len(w.graph.Nodes) >= w.limits.Records {
		w.graph.Cut = true
		return false
	}
	w.place[id] = len(w.graph.Nodes)
	w.graph.Nodes = append(w.graph.Nodes, Node{ID: id, Steps: steps, Loose: loose})
	return true
}

// addLoose takes in what only loses something. Two records that are connected are so once, whichever was reached first.
func (w *walk) addLoose(edges []Edge) {
	drawn := map[[2]record.ID]bool{}
	for _, edge := range edges {
		if drawn[[2]record.ID{edge.To, edge.From}] {
			continue
		}
		drawn[[2]record.ID{edge.From, edge.To}] = true
		w.follow(edge, w.graph.Nodes[w.place[edge.From]].Steps+1)
	}
}

// markCircles finds the edges that lead back to a record on the way to them.
func (w *walk) markCircles() {
	leaving := make([][]int, len(w.graph.Nodes))
	for i, edge := range w.graph.Edges {
		from := w.place[edge.From]
		leaving[from] = append(leaving[from], i)
	}
	const onTheWay, done = 1, 2
	stands := make([]int, len(w.graph.Nodes))
	var visit func(at int)
	visit = func(at int) {
		stands[at] = onTheWay
		for _, i := range leaving[at] {
			switch to := w.place[w.graph.Edges[i].To]; stands[to] {
			case onTheWay:
				w.graph.Edges[i].Circle = true
			case 0:
				visit(to)
			}
		}
		stands[at] = done
	}
	for at := range w.graph.Nodes {
		if stands[at] == 0 {
			visit(at)
		}
	}
}

// Reach gives some records and all that breaks with them, or that they need, however far away; not what only loses a backup or a connection.
func Reach(from []record.ID, direction Direction, relations Relations) (reached []record.ID) {
	for _, node := range Walk(from, direction, relations, Limits{Steps: DepthMax, Records: RecordsMax}).Nodes {
		if !node.Loose {
			reached = append(reached, node.ID)
		}
	}
	return reached
}
