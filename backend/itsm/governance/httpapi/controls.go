package httpapi

import (
	"cmp"
	"context"
	"net/http"
	"time"

	"github.com/danielgtaylor/huma/v2"

	"holdfast/app/api"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/governance"
	"holdfast/backend/itsm/governance/governanceconfig"
	reportingapi "holdfast/backend/itsm/reporting/httpapi"
)

// ControlView says whether a control holds.
type ControlView struct {
	Record   api.LinkedView   `json:"record"`
	Light    governance.Light `json:"light" enum:"none,green,amber,red" doc:"the worst of its proofs"`
	LastHeld time.Time        `json:"lastHeld,omitzero"`
	Owner    string           `json:"owner"`
	Level    string           `json:"level"`
	Aim      string           `json:"aim"`
	Proofs   []Proof          `json:"proofs"`
	Evidence []api.LinkedView `json:"evidence,omitempty" doc:"of one control: all, the oldest first"`
	Serves   []string         `json:"serves,omitempty" doc:"of one control: in words"`
}

// ControlList are controls, the worst first.
type ControlList struct {
	Controls []ControlView `json:"controls"`
}

type controlsInput struct {
	api.Reader
	Of string `query:"of" doc:"the id of a record: only those that it names"`
}

func (s routes) registerControls(router huma.API) {
	api.Handle(router, http.MethodGet, "/controls", "list-controls", "Which controls hold", api.WithReading(s.Server, api.Localized(controlList)))
	api.Handle(router, http.MethodGet, "/controls/{id}", "get-control", "A control with its evidence", api.WithReading(s.Server, api.Localized(oneControl)))
}

// verdicts caches the indicators and controls that one request has evaluated.
type verdicts struct {
	proofs   map[string]Proof // by indicator
	controls map[record.ID]ControlView
}

func verdictsOf(r *api.Reading) verdicts {
	return api.Memo(r, func() verdicts { return verdicts{proofs: map[string]Proof{}, controls: map[record.ID]ControlView{}} })
}

func lastTest(r *api.Reading, control *record.State, reader api.Localizer) governance.Test {
	return governance.LastTest(control, r.Shelf.Naming(governance.KindEvidence, governance.FieldControl, control.ID), r.AsOf.In(reader.Location))
}

func controlView(ctx context.Context, r *api.Reading, state *record.State, reader api.Localizer) ControlView {
	if view, known := verdictsOf(r).controls[state.ID]; known {
		return view
	}
	test := lastTest(r, state, reader)
	view := ControlView{
		Record: r.LinkedView(state.ID), Owner: r.Desk.NameOf(state.Ref(trait.FieldOwner)),
		Level: state.Text(governance.FieldLevel), Aim: state.Text(governance.FieldAim), Proofs: liveProofs(ctx, r, state, reader),
	}
	if test.Light != governance.Unlit {
		view.Proofs = append(view.Proofs, testProof(r, test, reader))
	}
	var lights []governance.Light
	for _, proof := range view.Proofs {
		lights = append(lights, proof.Light)
	}
	view.Light = governance.Worst(lights)
	view.LastHeld = governance.LastHeld(state, view.Light, test, r.AsOf)
	verdictsOf(r).controls[state.ID] = view
	return view
}

func liveProofs(ctx context.Context, r *api.Reading, control *record.State, reader api.Localizer) []Proof {
	proofs := []Proof{}
	if key := control.Text(governance.FieldIndicator); key != "" {
		proofs = append(proofs, indicated(ctx, r, key, reader))
	}
	if g := reportingapi.ComputeGauge(ctx, r, control, reportingapi.QuestionOf(control), reader); g.Figure != "" {
		proofs = append(proofs, gaugeProof(&g, reader))
	}
	if list := control.Text(governance.FieldEmptyList); list != "" {
		proofs = append(proofs, emptyListProof(ctx, r, list, reader))
	}
	return proofs
}

func testProof(r *api.Reading, test governance.Test, reader api.Localizer) Proof {
	proof := Proof{Label: reader.Translate("Last test"), Light: test.Light, Text: reader.Translate("never tested")}
	if test.Evidence == nil {
		return proof
	}
	proof.Records, proof.Text = []api.LinkedView{r.LinkedView(test.Evidence.ID)}, reader.Translatef("valid until %s", reader.Date(test.Until))
	if test.Evidence.Text(governance.FieldResult) != governance.Passed {
		proof.Text = reader.Translate("not passed")
	} else if test.Light == governance.Red {
		proof.Text = reader.Translatef("expired after %s", reader.Date(test.Until))
	}
	return proof
}

// controlsOf gives those that a record names and that are not archived.
func controlsOf(r *api.Reading, state *record.State) (controls []*record.State) {
	for _, id := range state.Refs(governance.FieldControls) {
		if control := r.Shelf.One(id); control != nil && !control.Archived {
			controls = append(controls, control)
		}
	}
	return controls
}

func controlList(ctx context.Context, r *api.Reading, in *controlsInput, reader api.Localizer) (ControlList, error) {
	list, controls := ControlList{[]ControlView{}}, r.Shelf.All(governance.KindControl, nil)
	if in.Of != "" {
		of, err := r.FindAny(ctx, in.Of)
		if err != nil {
			return list, err
		}
		controls = controlsOf(r, of)
	}
	for _, light := range governance.WorstFirst() {
		for _, control := range controls {
			if view := controlView(ctx, r, control, reader); view.Light == light {
				list.Controls = append(list.Controls, view)
			}
		}
	}
	return list, nil
}

func oneControl(ctx context.Context, r *api.Reading, in *api.LocalizedByID, reader api.Localizer) (ControlView, error) {
	state, err := r.Find(ctx, governance.KindControl, in.ID)
	if err != nil {
		return ControlView{}, err
	}
	view := controlView(ctx, r, state, reader)
	view.Evidence = r.LinkedViews(r.Shelf.Naming(governance.KindEvidence, governance.FieldControl, state.ID))
	frameworks, err := governanceconfig.Frameworks(r.Config.Words().Configuration())
	for _, written := range governance.Served(state) {
		view.Serves = append(view.Serves, requirementMeant(frameworks, written, reader))
	}
	return view, err
}

// TurnedControls gives what is to be noted on those that have begun or ceased to hold.
func TurnedControls(ctx context.Context, v *api.Services) (turned []desk.Creation, err error) {
	r := v.NewReading()
	for _, state := range r.Shelf.All(governance.KindControl, nil) {
		holds := controlView(ctx, r, state, api.Localizer{Location: r.Zone()}).Light.Holds()
		if holds != (state.Text(governance.FieldNoted) == governance.Passed) {
			result := map[bool]string{true: governance.Passed, false: governance.Failed}[holds]
			turned = append(turned, desk.Creation{ID: state.ID, Kind: state.Kind, Fields: map[string]record.Value{governance.FieldNoted: record.Text(result)}})
		}
	}
	return turned, cmp.Or(ctx.Err(), r.Shelf.Err())
}
