package bia

import (
	"cmp"
	"slices"
	"strconv"

	"holdfast/backend/engine/impact"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/catalog"
)

// Objective is what is promised for a service, an asset or a process, in minutes.
type Objective struct {
	RTO    int // 0: nothing is promised
	RPO    int
	HasRPO bool // an RPO of 0 is the strictest one
}

// ObjectiveOf reads an analysis.
func ObjectiveOf(analysis *record.State) Objective {
	rpo := analysis.Shown(FieldRPO)
	return Objective{RTO: int(max(analysis.Shown(FieldRTO).AsInteger(), 0)), RPO: int(max(rpo.AsInteger(), 0)), HasRPO: len(rpo) > 0}
}

// Subject gives the service or asset of an analysis; zero: it is about a process.
func Subject(analysis *record.State) record.ID {
	return cmp.Or(analysis.Shown(FieldAsset).AsRef(), analysis.Shown(FieldService).AsRef())
}

// classMinutes are what the continuity classes of the catalogue promise.
var classMinutes = map[string]int{"critical": 60, "essential": 8 * 60, "important": 3 * 24 * 60}

// Objectives gives what is promised for each service and asset: the strictest of its analyses, or else what its continuity class says.
func Objectives(analyses, services []*record.State) map[record.ID]Objective {
	all := map[record.ID]Objective{}
	for _, analysis := range analyses {
		known, said := all[Subject(analysis)], ObjectiveOf(analysis)
		known.RTO = sooner(known.RTO, said.RTO)
		if said.HasRPO && (!known.HasRPO || said.RPO < known.RPO) {
			known.RPO, known.HasRPO = said.RPO, true
		}
		all[Subject(analysis)] = known
	}
	for _, service := range services {
		known := all[service.ID]
		known.RTO = cmp.Or(known.RTO, classMinutes[service.Shown(catalog.FieldContinuityClass).AsText()])
		all[service.ID] = known
	}
	return all
}

// sooner gives the shorter of two times, of which 0 is never.
func sooner(a, b int) int { return min(cmp.Or(a, b), cmp.Or(b, a)) }

// Bearable gives after how many minutes the first harm is unbearable; 0: none ever is.
func Bearable(analysis *record.State) (minutes int) {
	for _, harm := range harms {
		after, _ := strconv.Atoi(analysis.Shown(harm.name + unbearable).AsText()) // nothing is never
		minutes = sooner(minutes, after)
	}
	return minutes
}

// Needs gives all that the subject of an analysis cannot work without, the nearest first.
func Needs(analysis *record.State, relations impact.Relations) []record.ID {
	from, subject := analysis.Refs(FieldNeeds), Subject(analysis)
	if subject != (record.ID{}) && !slices.Contains(from, subject) {
		from = append(from, subject)
	}
	return slices.DeleteFunc(impact.Reach(from, impact.Needs, relations), func(id record.ID) bool { return id == subject })
}

// What can contradict an analysis.
const (
	Slower    = "rto"  // something that it needs is back later
	LosesMore = "rpo"  // or may lose more data
	TooLate   = "harm" // its own objective lies behind what can be borne
)

// Contradiction is a promise that cannot hold.
type Contradiction struct {
	Kind             string
	On               record.ID // what is needed; zero with TooLate
	Wanted, Promised int       // minutes
}

// Contradictions holds an analysis against its harms, and against what is promised for all that it needs.
func Contradictions(analysis *record.State, needs []record.ID, objectives map[record.ID]Objective) (found []Contradiction) {
	own, bearable := ObjectiveOf(analysis), Bearable(analysis)
	if bearable > 0 && own.RTO > bearable {
		found = append(found, Contradiction{Kind: TooLate, Wanted: bearable, Promised: own.RTO})
	}
	wanted := cmp.Or(own.RTO, bearable)
	for _, id := range needs {
		theirs := objectives[id]
		if wanted > 0 && theirs.RTO > wanted {
			found = append(found, Contradiction{Kind: Slower, On: id, Wanted: wanted, Promised: theirs.RTO})
		}
		if own.HasRPO && theirs.RPO > own.RPO {
			found = append(found, Contradiction{Kind: LosesMore, On: id, Wanted: own.RPO, Promised: theirs.RPO})
		}
	}
	return found
}
