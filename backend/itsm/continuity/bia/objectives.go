package bia

import (
	"cmp"
	"slices"
	"strconv"

	"holdfast/backend/engine/impact"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/catalog"
)

// Objective holds the RTO and RPO of a service, asset or process, in minutes.
type Objective struct {
	RTO    int // 0 if there is none
	RPO    int
	HasRPO bool // needed because an RPO of 0 is valid, and the strictest
}

// ObjectiveOf returns the RTO and RPO that an analysis sets.
func ObjectiveOf(analysis *record.State) Objective {
	rpo := analysis.Shown(FieldRPO)
	return Objective{RTO: int(max(analysis.Shown(FieldRTO).AsInteger(), 0)), RPO: int(max(rpo.AsInteger(), 0)), HasRPO: len(rpo) > 0}
}

// Subject returns the asset or service that an analysis is about, or zero for a process.
func Subject(analysis *record.State) record.ID {
	return cmp.Or(analysis.Shown(FieldAsset).AsRef(), analysis.Shown(FieldService).AsRef())
}

// classMinutes maps the catalogue's continuity classes to their RTO.
var classMinutes = map[string]int{"critical": 60, "essential": 8 * 60, "important": 3 * 24 * 60}

// Objectives returns the objectives of each service and asset: the strictest of its analyses or, failing that, the RTO of its
// continuity class.
func Objectives(analyses, services []*record.State) map[record.ID]Objective {
	all := map[record.ID]Objective{}
	for _, analysis := range analyses {
		known, stated := all[Subject(analysis)], ObjectiveOf(analysis)
		known.RTO = minNonZero(known.RTO, stated.RTO)
		if stated.HasRPO && (!known.HasRPO || stated.RPO < known.RPO) {
			known.RPO, known.HasRPO = stated.RPO, true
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

// minNonZero returns the smaller of two numbers, ignoring a zero. It is 0 only if both are.
func minNonZero(a, b int) int { return min(cmp.Or(a, b), cmp.Or(b, a)) }

// MaxTolerableDowntime returns the minutes after which the first impact becomes unbearable, or 0 if none does.
func MaxTolerableDowntime(analysis *record.State) (minutes int) {
	for _, category := range impactCategories {
		after, _ := strconv.Atoi(analysis.Shown(category.name + unbearable).AsText()) // an empty field yields 0, meaning never
		minutes = minNonZero(minutes, after)
	}
	return minutes
}

// Dependencies returns everything that the subject of an analysis depends on, nearest first.
func Dependencies(analysis *record.State, relations impact.Relations) []record.ID {
	from, subject := analysis.Refs(FieldNeeds), Subject(analysis)
	if subject != (record.ID{}) && !slices.Contains(from, subject) {
		from = append(from, subject)
	}
	return slices.DeleteFunc(impact.Reach(from, impact.Needs, relations), func(id record.ID) bool { return id == subject })
}

// Kinds of contradiction.
const (
	DependencyRTOTooLong     = "rto"  // a dependency has a longer RTO
	DependencyRPOTooLong     = "rpo"  // a dependency has a longer RPO
	ExceedsTolerableDowntime = "harm" // the RTO exceeds the maximum tolerable downtime
)

// Contradiction is an objective that cannot be met.
type Contradiction struct {
	Kind             string
	Dependency       record.ID // the dependency; zero for ExceedsTolerableDowntime
	Required, Actual int       // minutes
}

// Contradictions returns where a business impact analysis cannot be met: its RTO exceeds its maximum tolerable downtime, or a
// dependency has a longer RTO or RPO than it requires.
func Contradictions(analysis *record.State, dependencies []record.ID, objectives map[record.ID]Objective) (found []Contradiction) {
	own, tolerable := ObjectiveOf(analysis), MaxTolerableDowntime(analysis)
	if tolerable > 0 && own.RTO > tolerable {
		found = append(found, Contradiction{Kind: ExceedsTolerableDowntime, Required: tolerable, Actual: own.RTO})
	}
	wanted := cmp.Or(own.RTO, tolerable)
	for _, id := range dependencies {
		theirs := objectives[id]
		if wanted > 0 && theirs.RTO > wanted {
			found = append(found, Contradiction{Kind: DependencyRTOTooLong, Dependency: id, Required: wanted, Actual: theirs.RTO})
		}
		if own.HasRPO && theirs.RPO > own.RPO {
			found = append(found, Contradiction{Kind: DependencyRPOTooLong, Dependency: id, Required: own.RPO, Actual: theirs.RPO})
		}
	}
	return found
}
