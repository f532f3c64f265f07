package service

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm/asset"
	"holdfast/backend/itsm/contract/licence"
	"holdfast/backend/site"
)

// LicenceUse is a device, a person or a server that needs seats.
type LicenceUse struct {
	Device    *site.Ref `json:"device"`
	Person    *site.Ref `json:"person"`
	Version   string    `json:"version,omitempty"`
	Edition   string    `json:"edition,omitempty"`
	Seats     int       `json:"seats"`
	Uncovered int       `json:"lacking" doc:"how many of these seats no licence covers"`
}

// LicencePart is one of the licences that cover a program.
type LicencePart struct {
	Licence    site.Ref `json:"licence"`
	Seats      int      `json:"seats"`
	ValidUntil string   `json:"validUntil,omitempty"`
	Counts     bool     `json:"counts" doc:"the licence is valid today"`
}

// LicencePosition compares the seats owned for a program with the seats used.
type LicencePosition struct {
	Program string        `json:"program"`
	Metric  string        `json:"metric" enum:"device,person,core"`
	Owned   int           `json:"owned"`
	Used    int           `json:"used"`
	Covered int           `json:"covered"`
	Spare   int           `json:"spare"`
	Short   int           `json:"short" doc:"seats that are missing"`
	Parts   []LicencePart `json:"parts"`
	Uses    []LicenceUse  `json:"uses" doc:"uncovered uses first, at most 500"`

	MissingSites site.MissingSites `json:"missingSites,omitempty" doc:"the sites whose records are not included"`
}

// maxLicenceUses limits the uses in a response. The totals cover all uses.
const maxLicenceUses = 500

// ComputeLicencePosition compares the seats of all licences in state's pool with the installations and named users of their program, as
// of today. It lists up to maxLicenceUses uses, uncovered ones first.
func ComputeLicencePosition(v *site.Services, state *record.State, in site.ZoneParam) (LicencePosition, error) {
	today, zone, err := v.Today(in)
	if err != nil {
		return LicencePosition{}, err
	}
	position := LicencePosition{
		Program: state.Shown(licence.FieldProgram).AsText(), Metric: licence.MetricOf(state), Parts: []LicencePart{}, Uses: []LicenceUse{},
		MissingSites: v.MissingSites(),
	}
	pool, err := licencePool(v, state)
	if err != nil {
		return position, err
	}
	uses, err := licenceUses(v, position.Program, position.Metric, pool)
	if err != nil {
		return position, err
	}
	owned := make([]licence.Entitlement, len(pool))
	for i, member := range pool {
		owned[i] = licence.EntitlementOf(member, zone)
		counts := owned[i].IsValidOn(today)
		position.Parts = append(position.Parts, LicencePart{*v.Ref(member.ID), owned[i].Seats, site.FormatDate(owned[i].Until), counts})
	}
	needs := make([]licence.Use, len(uses))
	for i, use := range uses {
		needs[i] = licence.Use{Seats: use.Seats, Edition: use.Edition, Version: use.Version}
	}
	count := licence.ComputePosition(owned, needs, today)
	position.Owned, position.Used, position.Covered, position.Spare, position.Short = count.Owned, count.Used, count.Covered, count.Spare,
		count.Shortfall
	for i := range uses {
		uses[i].Uncovered = count.Uncovered[i]
	}
	// The order so far decided which uses are covered, and is the same for every reader.
	slices.SortStableFunc(uses, func(a, b LicenceUse) int {
		return cmp.Or(
			cmp.Compare(min(b.Uncovered, 1), min(a.Uncovered, 1)), v.CompareNames(a.Device.TitleOrEmpty(), b.Device.TitleOrEmpty()),
			v.CompareNames(a.Person.TitleOrEmpty(), b.Person.TitleOrEmpty()),
		)
	})
	position.Uses = append(position.Uses, uses[:min(len(uses), maxLicenceUses)]...)
	return position, nil
}

// licencePool returns the given licence and the unarchived ones that are counted together with it (same program and metric), sorted by id.
func licencePool(v *site.Services, state *record.State) ([]*record.State, error) {
	var pool []*record.State
	for _, id := range v.Tables.For(licence.Licence).Matching(nil) {
		other, err := v.Store.View(id)
		if err != nil {
			return nil, err
		}
		if other != nil && (!other.Archived || other.ID == state.ID) && licence.PoolKey(other) == licence.PoolKey(state) {
			pool = append(pool, other)
		}
	}
	slices.SortFunc(pool, func(a, b *record.State) int { return strings.Compare(a.ID.String(), b.ID.String()) })
	return pool, nil
}

// licenceUses returns the uses of a program with the seats that each takes under the licence metric (per device, core or person). Named
// users of the licences in pool come first, then devices by name.
func licenceUses(v *site.Services, program, metric string, pool []*record.State) ([]LicenceUse, error) {
	installed, err := installations(v, program)
	if err != nil {
		return nil, err
	}
	if installed, err = withAssignedDevices(v, installed, pool); err != nil {
		return nil, err
	}
	switch metric {
	case licence.PerCore:
		rule := licence.CoreRuleOf(pool)
		for i := range installed {
			installed[i].Seats = rule.Seats(max(installed[i].processors, 1), installed[i].cores)
		}
	case licence.PerPerson:
		return usesByPerson(v, installed, pool), nil
	}
	uses := make([]LicenceUse, len(installed))
	for i := range installed {
		uses[i] = installed[i].LicenceUse
	}
	// Without a metric, whoever is named needs a seat too, unless one of their devices has one.
	for _, named := range usesByPerson(v, nil, slices.DeleteFunc(slices.Clone(pool), licence.HasMetric)) {
		if !slices.ContainsFunc(installed, func(i installation) bool { return i.Person != nil && i.Person.ID == named.Person.ID }) {
			uses = append(uses, named)
		}
	}
	return uses, nil
}

// withAssignedDevices adds the assets that hold a seat of a licence in the pool but report no installation.
func withAssignedDevices(v *site.Services, installed []installation, pool []*record.State) ([]installation, error) {
	listed := map[string]bool{}
	for _, install := range installed {
		listed[install.Device.ID] = true
	}
	for _, member := range pool {
		for _, id := range member.Refs(licence.FieldDevices) {
			device, err := v.Store.View(id)
			if err != nil {
				return nil, err
			}
			if device == nil || listed[id.String()] || device.IsPlaceholder() || device.Archived || v.InPhase(device, workflow.Closed) {
				continue
			}
			listed[id.String()] = true
			installed = append(installed, installation{
				LicenceUse: LicenceUse{Device: v.Ref(id), Person: v.Ref(device.Ref(asset.FieldUser)), Seats: 1},
				processors: int(device.Shown(fieldProcessors).AsInteger()), cores: int(device.Shown(fieldCores).AsInteger()),
			})
		}
	}
	return installed, nil
}

// usesByPerson returns one seat for each person who is a named user of a licence in the pool or has the program installed, however many
// devices they have. The seat is for the newest version that they use. A device without a user takes a seat of its own.
func usesByPerson(v *site.Services, installed []installation, pool []*record.State) []LicenceUse {
	var uses []LicenceUse
	at := map[string]int{}
	for _, member := range pool {
		for _, user := range member.Fields[licence.FieldUsers].Elements {
			if person := v.Ref(user.Value.AsRef()); person != nil {
				if _, listed := at[person.ID]; !listed {
					at[person.ID] = len(uses)
					uses = append(uses, LicenceUse{Person: person, Seats: 1})
				}
			}
		}
	}
	for _, install := range installed {
		if install.Person == nil {
			uses = append(uses, install.LicenceUse)
			continue
		}
		i, listed := at[install.Person.ID]
		if !listed {
			at[install.Person.ID] = len(uses)
			uses = append(uses, install.LicenceUse)
			continue
		}
		if licence.IsNewer(install.Version, uses[i].Version) { // a user of several versions needs a seat for the newest
			uses[i].Version, uses[i].Edition = install.Version, install.Edition
		}
		if uses[i].Device == nil {
			uses[i].Device = install.Device
		}
	}
	return uses
}

// installation is a program on a device.
type installation struct {
	LicenceUse
	processors, cores int
}

// Custom fields of asset classes that licence counting reads.
const (
	fieldProcessors = record.CustomFieldPrefix + "processors"
	fieldCores      = record.CustomFieldPrefix + "cores"
	fieldVersion    = record.CustomFieldPrefix + "version"
)

// classSoftware is the class of assets that are programs themselves.
const classSoftware = "software"

// installations returns the devices that have a program, sorted by name: those whose inventory lists it, and the parents of software
// assets for it. A software asset without a parent counts as a device of its own. Retired and archived assets do not count.
func installations(v *site.Services, program string) ([]installation, error) {
	table := v.Tables.For(asset.Asset)
	var named []string
	for _, key := range table.Keys(asset.FieldSoftware) {
		if licence.MatchesProgram(program, asset.ParseProgram(key).Name) {
			named = append(named, key)
		}
	}
	var found []installation
	seen := map[record.ID]bool{}
	add := func(device *record.State, app asset.Program) {
		if device == nil || seen[device.ID] || device.Archived || v.InPhase(device, workflow.Closed) {
			return
		}
		seen[device.ID] = true
		found = append(found, installation{
			LicenceUse: LicenceUse{
				Device: v.Ref(device.ID), Person: v.Ref(device.Shown(asset.FieldUser).AsRef()), Version: app.Version, Edition: app.Edition,
				Seats: 1,
			},
			processors: int(device.Shown(fieldProcessors).AsInteger()), cores: int(device.Shown(fieldCores).AsInteger()),
		})
	}
	if len(named) > 0 {
		for _, id := range table.Matching(map[string][]string{asset.FieldSoftware: named}) {
			device, err := v.Store.View(id)
			if err != nil {
				return nil, err
			}
			if device != nil {
				add(device, licence.NewestInstalled(program, asset.InstalledPrograms(device)))
			}
		}
	}
	for _, id := range table.Matching(map[string][]string{asset.FieldClass: {classSoftware}}) {
		if row, listed := table.Row(id); !listed || !licence.MatchesProgram(program, row.Title) {
			continue
		}
		software, err := v.Store.View(id)
		if err != nil {
			return nil, err
		}
		if software == nil || software.Archived || v.InPhase(software, workflow.Closed) {
			continue
		}
		app := asset.Program{Version: software.Shown(fieldVersion).AsText()}
		device := software
		if parent := software.Shown(asset.FieldParent).AsRef(); parent != (record.ID{}) {
			if device, err = v.Store.View(parent); err != nil {
				return nil, err
			}
		}
		add(device, app)
	}
	slices.SortFunc(found, func(a, b installation) int {
		return cmp.Or(
			strings.Compare(strings.ToLower(a.Device.Title), strings.ToLower(b.Device.Title)), strings.Compare(a.Device.ID, b.Device.ID),
		)
	})
	return found, nil
}

// GetLicencePosition compares the seats owned with those used, across a licence and all others for the same program and metric. It fails
// with fault.Invalid if the record is not a licence.
func GetLicencePosition(ctx context.Context, r *site.ReadContext, id string, in site.ZoneParam) (none LicencePosition, err error) {
	state, err := findOfKind(ctx, r, licence.Licence, id, i18n.T("contract.notALicence", "This record is not a licence."))
	if err != nil {
		return none, err
	}
	return ComputeLicencePosition(r.Services, state, in)
}

// LicencePositions lists the positions of all programs, largest shortfall first.
type LicencePositions struct {
	Positions []LicencePosition `json:"positions" doc:"without parts and uses"`
}

// ListLicencePositions returns the position of each licence pool without its individual uses, largest shortfall first.
func ListLicencePositions(_ context.Context, r *site.ReadContext, in *site.ZoneParam) (none LicencePositions, err error) {
	list := LicencePositions{Positions: []LicencePosition{}}
	seen := map[string]bool{}
	for _, id := range r.Tables.For(licence.Licence).Matching(nil) {
		state := r.Cache.Get(id)
		if state == nil || state.Archived || seen[licence.PoolKey(state)] {
			continue
		}
		seen[licence.PoolKey(state)] = true
		position, err := ComputeLicencePosition(r.Services, state, *in)
		if err != nil {
			return none, err
		}
		position.Uses = []LicenceUse{}
		list.Positions = append(list.Positions, position)
	}
	slices.SortFunc(list.Positions, func(a, b LicencePosition) int {
		return cmp.Or(cmp.Compare(b.Short, a.Short), r.CompareNames(a.Program, b.Program))
	})
	return list, nil
}
