// Package impact walks the dependency graph of assets, services and other records to find what fails when one of them does, and what it
// needs to work.
package impact

import (
	"holdfast/backend/engine/link"
	"holdfast/backend/engine/record"
)

// Direction selects whether a walk finds dependants or dependencies.
type Direction string

// The directions.
const (
	Breaks Direction = "breaks" // what breaks if it fails
	Needs  Direction = "needs"  // what it needs to work
)

// followedLinks lists the link types that each direction follows, as seen from the current record. Hard links propagate a failure. The
// others are shown but not followed further, because a record that loses a backup or one connection still works.
var followedLinks = map[Direction]map[string]struct{ hard bool }{
	Breaks: {link.Hosts: {true}, link.NeededBy: {true}, link.HasPart: {true}, link.BacksUp: {}, link.ConnectedTo: {}},
	Needs: {
		link.RunsOn:     {true},
		link.DependsOn:  {true},
		link.PartOf:     {true},
		link.BackedUpBy: {},
	}, // ConnectedTo is absent, because it does not say which side needs the other
}

// FollowedLinks returns the link types that a walk in the direction follows, in a stable order.
func FollowedLinks(direction Direction) []string {
	var keys []string
	for _, linkType := range link.Types() {
		if _, leads := followedLinks[direction][linkType.Key]; leads {
			keys = append(keys, linkType.Key)
		}
	}
	return keys
}

// Relation is a link from one record to another.
type Relation struct {
	As string // the link type, as seen from the queried record
	To record.ID
}

// Relations returns a record's links of the given types, whichever of the two records stores them.
type Relations func(of record.ID, linkTypes []string) []Relation

// Node is a record that was reached.
type Node struct {
	ID    record.ID
	Steps int // distance from the start of the walk
	// Degraded means that the record keeps working and only loses a backup or a connection.
	Degraded bool
}

// Edge leads from a record to a dependant or a dependency.
type Edge struct {
	From, To record.ID
	As       string // the link type, as seen from From
	Soft     bool
	// Cycle means that the edge leads back to a record on the path to it.
	Cycle bool
}

// Graph is what a walk found.
type Graph struct {
	Nodes []Node // the starting records first, then by distance
	Edges []Edge
	// DepthExceeded means that more records lie beyond the depth limit, and Truncated that the record limit was reached.
	DepthExceeded, Truncated bool
}

// Limits bound a walk.
type Limits struct {
	Steps   int
	Records int
}

// DepthMax is the greatest depth that a user can request, and RecordsMax the most records in a walk.
const (
	DepthMax   = 20
	RecordsMax = 20_000
)

// Walk returns the dependency graph around the given records: what breaks with them or what they need, depending on direction. It
// searches breadth-first, within the limits, along the links that propagate a failure. Records behind a backup or connection link are
// added last, marked as Degraded, and not followed further.
func Walk(from []record.ID, direction Direction, relations Relations, limits Limits) Graph {
	w := walk{nodeIndex: map[record.ID]int{}, limits: limits}
	for _, id := range from {
		w.addNode(id, 0, false)
	}
	linkTypes := FollowedLinks(direction)
	var soft []Edge
	for at := 0; at < len(w.graph.Nodes); at++ {
		node := w.graph.Nodes[at]
		for _, relation := range relations(node.ID, linkTypes) {
			edge := Edge{From: node.ID, To: relation.To, As: relation.As}
			if edge.Soft = !followedLinks[direction][relation.As].hard; edge.Soft {
				soft = append(soft, edge)
			} else {
				w.follow(edge, node.Steps+1)
			}
		}
	}
	w.markCycles()
	w.addSoftEdges(soft)
	return w.graph
}

type walk struct {
	graph     Graph
	nodeIndex map[record.ID]int // index in graph.Nodes
	limits    Limits
}

// follow adds an edge and its target record to the dependency graph, unless that exceeds the depth or size limit. steps is the target's
// distance in links from the records at which the walk started.
func (w *walk) follow(edge Edge, steps int) {
	if w.addNode(edge.To, steps, edge.Soft) {
		w.graph.Edges = append(w.graph.Edges, edge)
	}
}

// addNode adds a record to the dependency graph at a distance of steps links from the start, and reports whether the graph now has it. soft
// marks it as degraded rather than failed. If the depth or size limit prevents adding it, that is flagged on the graph.
func (w *walk) addNode(id record.ID, steps int, soft bool) bool {
	if _, known := w.nodeIndex[id]; known {
		return true
	}
	if steps > w.limits.Steps {
		w.graph.DepthExceeded = true
		return false
	}
	if len(w.graph.Nodes) >= w.limits.Records {
		w.graph.Truncated = true
		return false
	}
	w.nodeIndex[id] = len(w.graph.Nodes)
	w.graph.Nodes = append(w.graph.Nodes, Node{ID: id, Steps: steps, Degraded: soft})
	return true
}

// addSoftEdges adds the links that do not propagate a failure. A connection between two records is added once, whichever was reached
// first.
func (w *walk) addSoftEdges(edges []Edge) {
	drawn := map[[2]record.ID]bool{}
	for _, edge := range edges {
		if drawn[[2]record.ID{edge.To, edge.From}] {
			continue
		}
		drawn[[2]record.ID{edge.From, edge.To}] = true
		w.follow(edge, w.graph.Nodes[w.nodeIndex[edge.From]].Steps+1)
	}
}

// markCycles marks the back edges of a depth-first search.
func (w *walk) markCycles() {
	leaving := make([][]int, len(w.graph.Nodes))
	for i, edge := range w.graph.Edges {
		from := w.nodeIndex[edge.From]
		leaving[from] = append(leaving[from], i)
	}
	const onPath, done = 1, 2
	status := make([]int, len(w.graph.Nodes))
	var visit func(at int)
	visit = func(at int) {
		status[at] = onPath
		for _, i := range leaving[at] {
			switch to := w.nodeIndex[w.graph.Edges[i].To]; status[to] {
			case onPath:
				w.graph.Edges[i].Cycle = true
			case 0:
				visit(to)
			}
		}
		status[at] = done
	}
	for at := range w.graph.Nodes {
		if status[at] == 0 {
			visit(at)
		}
	}
}

// Reach returns the given records and those that fail with them (Breaks) or that they need (Needs), within DepthMax and RecordsMax. It
// omits records that only lose a backup or a connection.
func Reach(from []record.ID, direction Direction, relations Relations) (reached []record.ID) {
	for _, node := range Walk(from, direction, relations, Limits{Steps: DepthMax, Records: RecordsMax}).Nodes {
		if !node.Degraded {
			reached = append(reached, node.ID)
		}
	}
	return reached
}
