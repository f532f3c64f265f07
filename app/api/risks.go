package api

import (
	"context"
	"net/http"
	"slices"
	"time"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/itsm/continuity/outage"
	"holdfast/backend/itsm/contract"
	"holdfast/backend/itsm/contract/supplier"
	"holdfast/backend/itsm/governance"
	"holdfast/backend/service/metrics"
)

// RatedRisk says how great a risk is.
type RatedRisk struct {
	Record       LinkedView          `json:"record"`
	Owner        string              `json:"owner"`
	Before       governance.Exposure `json:"before"`
	Now          governance.Exposure `json:"now" doc:"under those of its controls that hold"`
	Alternatives []Alternative       `json:"alternatives,omitempty" doc:"of one risk. The first is the risk itself: doing nothing"`
	Currency     string              `json:"currency,omitempty"`
}

// Alternative is one way to treat a risk. Money is in cents a year.
type Alternative struct {
	Record LinkedView          `json:"record"`
	Cost   int64               `json:"cost"`
	Yearly *int64              `json:"yearly" doc:"with the losses that are left; null without a loss or a rate"`
	Left   governance.Exposure `json:"left"`
	Chosen bool                `json:"chosen"`
}

// HeatMap has the open risks, the greatest first.
type HeatMap struct {
	Risks []RatedRisk           `json:"risks"`
	Cells []governance.Exposure `json:"cells" doc:"all 25, in rows from the most likely"`
}

func (s *server) registerRisks(api huma.API) {
	operation(api, http.MethodGet, "/risks", "heat-map", "The open risks before and under their controls", read(s, worded((*reading).heatMap)))
	operation(api, http.MethodGet, "/risks/proposals", "propose-risks", "Risks that what has happened suggests", read(s, worded((*reading).riskProposals)))
	operation(api, http.MethodGet, "/risks/{id}", "rated-risk", "A risk with its alternatives compared", read(s, worded((*reading).oneRisk)))
}

func (r *reading) risk(ctx context.Context, state *record.State, reader speech) RatedRisk {
	before := governance.ExposureOf(state)
	view := RatedRisk{Record: r.linked(state.ID), Owner: r.Desk.NameOf(state.Ref(trait.FieldOwner)), Before: before, Now: before}
	for _, control := range r.controlsOf(state) {
		if r.control(ctx, control, reader).Light.Holds() {
			view.Now = view.Now.Lowered(control)
		}
	}
	return view
}

func (r *reading) heatMap(ctx context.Context, _ *Reader, reader speech) (HeatMap, error) {
	view := HeatMap{Risks: []RatedRisk{}}
	for cell := range 25 {
		view.Cells = append(view.Cells, governance.Exposed(5-cell/5, 1+cell%5))
	}
	for _, state := range r.shelf.All(governance.KindRisk, map[string][]string{query.FacetPhase: {string(workflow.Open), string(workflow.Paused)}}) {
		view.Risks = append(view.Risks, r.risk(ctx, state, reader))
	}
	slices.SortStableFunc(view.Risks, func(a, b RatedRisk) int { return b.Now.Score - a.Now.Score })
	return view, nil
}

func (r *reading) oneRisk(ctx context.Context, in *readerInput, reader speech) (RatedRisk, error) {
	state, err := r.find(ctx, governance.KindRisk, in.ID)
	if err != nil {
		return RatedRisk{}, err
	}
	view := r.risk(ctx, state, reader)
	books, _ := r.Config.Words().Books()
	view.Currency = books.Currency
	for _, one := range append([]*record.State{state}, r.shelf.Naming(governance.KindAlternative, governance.FieldRisk, state.ID)...) {
		left := view.Now // doing nothing keeps the controls that hold
		if one != state {
			left = left.After(one)
		}
		view.Alternatives = append(view.Alternatives, Alternative{
			Record: r.linked(one.ID), Cost: one.Integer(governance.FieldCost), Yearly: governance.Yearly(state, one), Left: left,
			Chosen: one.ID == state.Ref(governance.FieldChosen),
		})
	}
	return view, nil
}

// pattern is how often something has to go wrong before it suggests a risk.
const pattern = 3

func (r *reading) riskProposals(ctx context.Context, _ *Reader, reader speech) (Proposals, error) {
	p := &proposing{r, reader, governance.KindRisk, Proposals{[]Proposal{}}}
	p.repeatedOutages()
	for _, state := range r.shelf.All(governance.KindControl, nil) {
		control := r.control(ctx, state, reader)
		if at := slices.IndexFunc(control.Proofs, func(proof Proof) bool { return proof.Light == governance.Red }); at >= 0 {
			reason, fields := control.Proofs[at].Label+": "+control.Proofs[at].Text, map[string]any{governance.FieldControls: []string{control.Record.ID}}
			p.add(control.Record.ID, p.sayf("A control fails: %s", control.Record.Title), reason, fields)
		}
	}
	for _, state := range r.shelf.All(supplier.Supplier, nil) {
		missed, all, err := r.missedBy(ctx, state, reader)
		if err != nil {
			return p.all, err
		}
		if id := state.ID.String(); missed >= pattern && governance.LightOf(missed, all) == governance.Red {
			reason := p.sayf("It missed %d of %d targets and deliveries.", missed, all)
			p.add(id, p.sayf("A supplier is unreliable: %s", state.Text(trait.FieldTitle)), reason, map[string]any{contract.FieldSupplier: id})
		}
	}
	return p.all, nil
}

func (p *proposing) repeatedOutages() {
	outages := map[record.ID]int{}
	for _, state := range p.within(outage.Kind, trait.FieldStart, metrics.Period{From: p.now.AddDate(0, 0, -90), To: p.now.Add(time.Minute)}) {
		for _, service := range state.Refs(outage.FieldServices) {
			if state.Text(outage.FieldExtent) != outage.Maintenance {
				outages[service]++
			}
		}
	}
	for _, service := range p.servicesInUse() {
		if id, count := service.ID.String(), outages[service.ID]; count >= pattern {
			fields := map[string]any{trait.FieldService: id, governance.FieldLikelihood: "5", trait.FieldOwner: keyOfRecord(service.Ref(trait.FieldOwner))}
			p.add(id, p.sayf("Repeated outages: %s", service.Text(trait.FieldTitle)), p.sayf("%d outages in 90 days.", count), fields)
		}
	}
}
