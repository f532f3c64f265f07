package licence

import (
	"cmp"
	"strings"
	"time"

	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/service/sla"
)

// MetricOf gives what the seats of a licence are counted by.
func MetricOf(state *record.State) string {
	return cmp.Or(state.Shown(FieldMetric).AsText(), PerDevice)
}

// PoolOf tells the licences that are counted together: those for the same program, by the same measure.
func PoolOf(state *record.State) string {
	return MetricOf(state) + " " + strings.ToLower(strings.TrimSpace(state.Shown(FieldProgram).AsText()))
}

// seatsMax bounds what somebody types as a number of seats.
const seatsMax = 1_000_000

// OwnedIn reads the seats that a licence grants, and when and for which versions they are valid.
func OwnedIn(state *record.State, zone *time.Location) Owned {
	return Owned{
		Seats: int(min(max(state.Shown(FieldSeats).AsInteger(), 0), seatsMax)), Edition: strings.TrimSpace(state.Shown(FieldEdition).AsText()),
		Version: state.Shown(FieldVersion).AsText(), Rule: VersionRule(state.Shown(FieldVersionRule).AsText()),
		From: sla.FieldDate(state, FieldValidFrom, zone), Until: sla.FieldDate(state, FieldValidUntil, zone),
	}
}

// CoresOf gives how the maker of a program counts cores: as the first licence says that says anything.
func CoresOf(pool []*record.State) Cores {
	rule := Cores{}
	for _, one := range pool {
		figure := func(field string) int { return int(min(max(one.Shown(field).AsInteger(), 0), seatsMax)) }
		if rule == (Cores{}) {
			rule = Cores{Pack: figure(FieldPack), PerProcessor: figure(FieldPerProcessor), PerServer: figure(FieldPerServer)}
		}
	}
	return rule
}

// NewestInstalled gives the newest version of a program that a device has.
func NewestInstalled(program string, installed []asset.Program) asset.Program {
	var newest asset.Program
	for _, one := range installed {
		if Fits(program, one.Name) && (newest.Name == "" || Newer(one.Version, newest.Version)) {
			newest = one
		}
	}
	return newest
}
