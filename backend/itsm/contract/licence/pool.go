package licence

import (
	"cmp"
	"strings"
	"time"

	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/service/sla"
)

// MetricOf returns the metric by which a licence's seats are counted. The default is PerDevice.
func MetricOf(state *record.State) string {
	return cmp.Or(state.Shown(FieldMetric).AsText(), PerDevice)
}

// HasMetric reports whether somebody has chosen a licence's metric.
func HasMetric(state *record.State) bool { return len(state.Shown(FieldMetric)) > 0 }

// PoolKey returns a key that is equal for licences that are counted together: those for the same program and metric.
func PoolKey(state *record.State) string {
	return MetricOf(state) + " " + strings.ToLower(strings.TrimSpace(state.Shown(FieldProgram).AsText()))
}

// maxSeats limits an entered number of seats.
const maxSeats = 1_000_000

// EntitlementOf reads the seats that a licence grants, and when and for which versions they are valid.
func EntitlementOf(state *record.State, zone *time.Location) Entitlement {
	return Entitlement{
		Seats:   int(min(max(state.Shown(FieldSeats).AsInteger(), 0), maxSeats)),
		Edition: strings.TrimSpace(state.Shown(FieldEdition).AsText()), Version: state.Shown(FieldVersion).AsText(),
		Rule: VersionRule(state.Shown(FieldVersionRule).AsText()), From: sla.FieldDate(state, FieldValidFrom, zone),
		Until: sla.FieldDate(state, FieldValidUntil, zone),
	}
}

// CoreRuleOf returns the core counting rule of the first licence in a pool that defines one.
func CoreRuleOf(pool []*record.State) CoreRule {
	rule := CoreRule{}
	for _, candidate := range pool {
		number := func(field string) int { return int(min(max(candidate.Shown(field).AsInteger(), 0), maxSeats)) }
		if rule == (CoreRule{}) {
			rule = CoreRule{Pack: number(FieldPack), PerProcessor: number(FieldPerProcessor), PerServer: number(FieldPerServer)}
		}
	}
	return rule
}

// NewestInstalled returns the newest installed version of a program, or the zero value if it is not installed.
func NewestInstalled(program string, installed []asset.Program) asset.Program {
	var newest asset.Program
	for _, candidate := range installed {
		if MatchesProgram(program, candidate.Name) && (newest.Name == "" || IsNewer(candidate.Version, newest.Version)) {
			newest = candidate
		}
	}
	return newest
}
