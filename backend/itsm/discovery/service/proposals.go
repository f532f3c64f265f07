package service

import (
	"cmp"
	"context"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/google/uuid"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/exchange/imports"
	"holdfast/backend/itsm/discovery"
	"holdfast/backend/site"
)

// The states of a finding.
const (
	StateNew       = "new"
	StateChanged   = "changed"
	StateReadings  = "readings" // only ports, levels or counters differ
	StateMissing   = "missing"
	StateUnchanged = "unchanged"
	StateIgnored   = "ignored"
)

// Proposal is a finding with what accepting it would do to the CMDB. It is computed for each request, so it is never out of date.
type Proposal struct {
	*discovery.Finding
	scanRange  discovery.Range
	seenAt     time.Time
	sharesName bool
	effect     imports.InventoryResult
}

// id changes whenever a scan finds something different, so that nobody accepts values that they have not seen.
func (p *Proposal) id() string {
	return uuid.NewSHA1(p.scanRange.ID, []byte(p.Device.Key()+" "+strconv.FormatInt(p.At.UnixMilli(), 10))).String()
}

// change returns the state that the finding has unless it is ignored.
func (p *Proposal) change() string {
	switch {
	case p.Missing:
		return StateMissing
	case p.effect.New || p.effect.Err != nil:
		return StateNew
	case p.effect.Changed:
		return StateChanged
	case p.effect.DetailsChanged:
		return StateReadings
	}
	return StateUnchanged
}

// fingerprint is stored when the proposal is ignored. A new device stays ignored; other differences or another absence are shown again.
func (p *Proposal) fingerprint() string {
	switch p.change() {
	case StateNew:
		return StateNew
	case StateChanged:
		var values []string
		for _, difference := range p.effect.Differences {
			values = append(values, difference.Field+"="+difference.There)
		}
		slices.Sort(values)
		return uuid.NewSHA1(p.effect.Asset, []byte(strings.Join(values, "\n"))).String()
	}
	return p.id()
}

func (p *Proposal) State() string {
	if p.change() != StateUnchanged && p.Ignores(p.fingerprint()) {
		return StateIgnored
	}
	return p.change()
}

// rank orders findings by how well they describe a device: those with SNMP data, the others, and then the missing ones.
func (p *Proposal) rank() int {
	switch {
	case p.Missing:
		return 2
	case !p.Device.HasSNMP:
		return 1
	}
	return 0
}

// proposals compares the findings of all ranges with the CMDB, and returns them by address.
func proposals(ctx context.Context, r *site.ReadContext) ([]*Proposal, error) {
	if err := site.CheckPermission(r.Services, discovery.Permission); err != nil {
		return nil, err
	}
	all := distinctFindings(r)
	isPresent := func(p *Proposal) bool { return !p.Missing }
	if err := cmp.Or(preview(ctx, r, all, isPresent), preview(ctx, r, all, func(p *Proposal) bool { return p.Missing })); err != nil {
		return nil, err
	}
	// Two findings of one asset would overwrite each other for ever, and an asset that has moved to another address is not missing.
	taken := map[record.ID]bool{}
	all = slices.DeleteFunc(all, func(p *Proposal) bool {
		if p.effect.Err != nil {
			return p.Missing
		}
		isDuplicate := taken[p.effect.Asset]
		taken[p.effect.Asset] = true
		return isDuplicate ||
			p.Missing && (p.effect.New || p.effect.Archived || r.RecordSummary(p.effect.Asset).StatusPhase == string(workflow.Closed))
	})
	// A relation to a device that nobody has accepted is not a change of its neighbour, so changes are confirmed without the new devices.
	var err error
	if slices.ContainsFunc(all, func(p *Proposal) bool { return p.effect.New }) {
		err = preview(ctx, r, all, func(p *Proposal) bool { return !p.Missing && !p.effect.New })
	}
	slices.SortStableFunc(all, func(a, b *Proposal) int { return a.Device.Address.Compare(b.Device.Address) })
	return all, err
}

// preview sets the effect that accepting the selected proposals together would have.
func preview(ctx context.Context, r *site.ReadContext, all []*Proposal, isSelected func(*Proposal) bool) error {
	selected := slices.DeleteFunc(slices.Clone(all), func(p *Proposal) bool { return !isSelected(p) })
	if len(selected) == 0 {
		return nil
	}
	effects, err := imports.Inventories(r.Services).Preview(ctx, inventoriesOf(selected)...)
	for i, effect := range effects {
		selected[i].effect = effect
	}
	return err
}

// distinctFindings returns the best finding of each device, by rank and age. Ranges can overlap, and a router answers in several.
func distinctFindings(r *site.ReadContext) (all []*Proposal) {
	for _, state := range r.Cache.Find(discovery.KindRange, nil) {
		all = append(all, findingsOf(r, discovery.RangeOf(state))...)
	}
	slices.SortStableFunc(all, func(a, b *Proposal) int {
		return cmp.Or(cmp.Compare(a.rank(), b.rank()), a.Device.Address.Compare(b.Device.Address), b.seenAt.Compare(a.seenAt))
	})
	type atSite struct{ site, key string }
	taken, named := map[atSite]*Proposal{}, map[string]*Proposal{}
	return slices.DeleteFunc(all, func(p *Proposal) bool {
		d, site := &p.Device, p.scanRange.Site
		if better := taken[atSite{site, d.Key()}]; better != nil {
			if better.Device.Key() == d.Key() { // a device that is ignored in one range is ignored in all
				better.Records = append(better.Records, p.Records...)
			}
			return true
		}
		if taken[atSite{site, d.Key()}] = p; p.Missing {
			return false
		}
		taken[atSite{site, d.Address.String()}] = p
		for _, port := range d.Ports {
			for _, address := range port.Addresses {
				taken[atSite{site, address}] = p
			}
		}
		if other := named[strings.ToLower(d.Name)]; other != nil && d.Name != "" {
			other.sharesName, p.sharesName = true, true
		}
		named[strings.ToLower(d.Name)] = p
		return false
	})
}

// findingsOf returns the findings of one range. A complete scan confirms those that it did not have to store again.
func findingsOf(r *site.ReadContext, s discovery.Range) (all []*Proposal) {
	var scans []discovery.Progress
	for _, scan := range r.Cache.Referring(discovery.KindScan, discovery.FieldRange, s.ID) {
		scans = append(scans, discovery.ProgressOf(scan))
	}
	for _, finding := range Findings(r.Cache, s) {
		p := &Proposal{Finding: finding, scanRange: s, seenAt: finding.ReadAt}
		isKept := p.Missing || p.Device.HasSNMP && p.Device.Problem != ""
		for _, scan := range scans {
			if !isKept && scan.WouldFind(&p.Device) && scan.Updated.After(p.seenAt) {
				p.seenAt = scan.Updated
			}
		}
		all = append(all, p)
	}
	return all
}
