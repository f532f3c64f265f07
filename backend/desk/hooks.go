package desk

import (
	"cmp"
	"maps"
	"slices"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/service/automation"
	"holdfast/backend/service/metrics"
)

// hooks are the parts of all modules, indexed for the places that call them. They do not change after New.
type hooks struct {
	rules       map[string]*KindRules
	fields      FieldRules
	guards      [guardStages][]Guard
	effects     [effectStages][]Effect
	jobs        []Job
	actions     map[string]SystemAction
	facts       map[string]func(*FactContext, *metrics.Fact) error
	seen        []func(*Desk, *record.State, record.ID, []record.Mutation)
	creation    []func(*Desk, record.Draft, record.ID) record.Draft
	redundancy  []func(*Desk, record.Reader, *record.Edit) (bool, error)
	external    []func(*record.State) bool
	activity    []func(*record.State) clock.Stamp
	writers     []func(*RecordCache) []AutomatedWriter
	unconfirmed []func(*RecordCache, *record.State) []record.ID
	linkHolders []func(from, to *record.State) bool
	gateway     *GatewayAccess
}

// hooksOf merges the desk's own field rules and the parts of all modules into one index, in the order of the modules.
func hooksOf(modules []Module) hooks {
	h := hooks{
		rules: map[string]*KindRules{}, actions: map[string]SystemAction{}, facts: map[string]func(*FactContext, *metrics.Fact) error{},
		fields: FieldRules{
			SystemOnly:   []string{trait.FieldApprovals, automation.Field, identity.FieldLiftedRestrictions},
			StateReasons: []string{trait.FieldHoldReason, trait.FieldRejectReason},
			Credentials:  []string{identity.FieldSignInCodes},
			SelfReported: map[string]i18n.Text{},
		},
	}
	for i := range modules {
		h.add(&modules[i])
	}
	return h
}

// add indexes a module's parts. Guards, effects and jobs go behind those of earlier modules; rules, actions and facts replace any with
// the same key.
func (h *hooks) add(m *Module) {
	for kind, rules := range m.Rules {
		h.rules[kind] = &rules
	}
	h.fields.SystemOnly = append(h.fields.SystemOnly, m.Fields.SystemOnly...)
	h.fields.Personal = append(h.fields.Personal, m.Fields.Personal...)
	h.fields.Credentials = append(h.fields.Credentials, m.Fields.Credentials...)
	h.fields.StateReasons = append(h.fields.StateReasons, m.Fields.StateReasons...)
	maps.Copy(h.fields.SelfReported, m.Fields.SelfReported)
	for _, guard := range m.Guards {
		h.guards[guard.Stage] = append(h.guards[guard.Stage], guard)
	}
	for _, effect := range m.Effects {
		h.effects[effect.Stage] = append(h.effects[effect.Stage], effect)
	}
	h.jobs = append(h.jobs, m.Jobs...)
	maps.Copy(h.actions, m.Actions)
	maps.Copy(h.facts, m.Facts)
	if m.UnconfirmedApprovers != nil {
		h.unconfirmed = append(h.unconfirmed, m.UnconfirmedApprovers)
	}
	if m.AutomatedWriters != nil {
		h.writers = append(h.writers, m.AutomatedWriters)
	}
	if m.Gateway != nil {
		h.gateway = m.Gateway
	}
	if m.NoteSeen != nil {
		h.seen = append(h.seen, m.NoteSeen)
	}
	if m.CompleteCreation != nil {
		h.creation = append(h.creation, m.CompleteCreation)
	}
	if m.IsRedundant != nil {
		h.redundancy = append(h.redundancy, m.IsRedundant)
	}
	if m.IsExternal != nil {
		h.external = append(h.external, m.IsExternal)
	}
	if m.LastActivity != nil {
		h.activity = append(h.activity, m.LastActivity)
	}
	if m.IsLinkHeldByTarget != nil {
		h.linkHolders = append(h.linkHolders, m.IsLinkHeldByTarget)
	}
}

// machinesOf compiles the default workflows of all modules, by kind.
func machinesOf(modules []Module) (map[string]*workflow.Machine, error) {
	machines := map[string]*workflow.Machine{}
	for i := range modules {
		for _, definition := range modules[i].Workflows {
			machine, err := workflow.New(definition)
			if err != nil {
				return nil, err
			}
			machines[definition.Kind] = machine
		}
	}
	return machines, nil
}

var noRules KindRules

// RulesOf returns the rules that an area has registered for a kind. The result is never nil and must not be modified.
func (d *Desk) RulesOf(kind string) *KindRules { return cmp.Or(d.hooks.rules[kind], &noRules) }

// guard runs the guards of a stage and returns the first refusal or error.
func (d *Desk) guard(stage GuardStage, edit GuardContext) (*record.Reason, error) {
	edit.Desk = d
	for _, guard := range d.hooks.guards[stage] {
		if reason, err := guard.Check(&edit); reason != nil || err != nil {
			return reason, err
		}
	}
	return nil, nil
}

// applyEffects runs the effects of a stage and appends their mutations to those derived so far.
func (d *Desk) applyEffects(stage EffectStage, edit EffectContext, derived []record.Mutation) []record.Mutation {
	edit.Desk, edit.Derived = d, derived
	for _, effect := range d.hooks.effects[stage] {
		edit.Derived = append(edit.Derived, effect.Derive(&edit)...)
	}
	return edit.Derived
}

// isExternal reports whether any module finds that a record is worked on in another tool.
func (h *hooks) isExternal(state *record.State) bool {
	return slices.ContainsFunc(h.external, func(is func(*record.State) bool) bool { return is(state) })
}

// lastActivity returns the latest activity on a record that any module reports, or zero.
func (h *hooks) lastActivity(state *record.State) (last clock.Stamp) {
	for _, of := range h.activity {
		last = max(last, of(state))
	}
	return last
}

// IsRedundant reports whether any module finds that an edit asks for something that has been achieved otherwise.
func (d *Desk) IsRedundant(r record.Reader, e *record.Edit) (bool, error) {
	for _, check := range d.hooks.redundancy {
		if redundant, err := check(d, r, e); redundant || err != nil {
			return redundant, err
		}
	}
	return false, nil
}

// FieldRules returns the fields that the modules treat specially. The result must not be modified.
func (d *Desk) FieldRules() *FieldRules { return &d.hooks.fields }

// Gateway returns what the area that signs people in at a node knows of credentials, or nil.
func (d *Desk) Gateway() *GatewayAccess { return d.hooks.gateway }
