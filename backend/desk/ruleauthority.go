package desk

import (
	"cmp"
	"slices"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/config"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/service/automation"
)

// configuredWriters returns the automation rules and the recurrences as automated writers.
func configuredWriters(records *RecordCache) (writers []AutomatedWriter) {
	d, rules := records.desk, records.desk.Rulebook()
	teams := records.Find(identity.Team, nil)
	for i := range rules.Automation {
		rule := &rules.Automation[i]
		publisher := d.FileWriter(rule.Do.File, rule.Label).Person
		writers = append(writers, d.ruleWriter(rule, slices.ContainsFunc(teams, func(team *record.State) bool {
			return identity.IsConfidential(team) && !identity.IsMember(records.Reader(), publisher, team.ID)
		})))
	}
	for i := range rules.Recurring {
		writers = append(writers, d.recurrenceWriter(&rules.Recurring[i]))
	}
	return writers
}

// ruleWriter returns a rule as an automated writer. meetsRestricted says that it may run on records that its publisher cannot read.
func (d *Desk) ruleWriter(rule *automation.Rule, meetsRestricted bool) AutomatedWriter {
	var facts []ProtectedFact
	do := &rule.Do
	edits := len(do.Fields)+len(do.Tags) > 0 || cmp.Or(do.Status, do.Reply, do.Note) != ""
	if meetsRestricted && edits && slices.ContainsFunc(rule.Kinds, d.IsRestrictable) {
		facts = append(facts, FactRestrictions)
	}
	for _, name := range rule.Kinds {
		if kind, known := d.Kinds().Kind(name); known {
			facts = append(facts, d.factsChangedBy(kind, do)...)
		}
	}
	return d.FileWriter(rule.Do.File, rule.Label, facts...)
}

func (d *Desk) recurrenceWriter(recurring *automation.Recurring) AutomatedWriter {
	return d.FileWriter(recurring.File, recurring.Label, d.RulesOf(recurring.Kind).Protects)
}

// FileWriter returns the writer that a configuration file defines. facts may have empty and repeated values.
func (d *Desk) FileWriter(file, label string, facts ...ProtectedFact) AutomatedWriter {
	slices.Sort(facts)
	facts = slices.DeleteFunc(slices.Compact(facts), func(fact ProtectedFact) bool { return fact == "" })
	writer := AutomatedWriter{Key: file, Label: label, File: file, Facts: facts}
	if publisher := d.Rulebook().Publisher; publisher != nil {
		person, digest := publisher(file)
		writer.Person, writer.Key = person, config.RuleIdentity(file)+" "+digest
	}
	return writer
}

// factsChangedBy returns the protected facts that an action may change on records of a kind.
func (d *Desk) factsChangedBy(kind *record.Kind, do *automation.Action) []ProtectedFact {
	rules := d.RulesOf(kind.Name)
	facts := []ProtectedFact{rules.Protects}
	for name := range do.Fields {
		if d.IsRestrictable(kind.Name) && decidesAudience(kind, name) {
			facts = append(facts, FactRestrictions)
		}
		if field, _ := kind.Field(name); field.Judged || name == rules.Approval.ImplementerField {
			facts = append(facts, FactApprovals)
		}
	}
	if machine, hasWorkflow := d.Workflow(kind.Name); hasWorkflow &&
		slices.ContainsFunc(machine.States(), func(from workflow.State) bool { return machine.IsDecision(from.Key, do.Status) }) {
		facts = append(facts, FactApprovals)
	}
	return facts
}

// guardRestrictedRuns keeps a rule from editing a restricted record that its publisher cannot read. The log of its runs is still written.
func guardRestrictedRuns(c *GuardContext) (*record.Reason, error) {
	isHidden := func(m record.Mutation) bool {
		state := c.Existing(m.Record)
		return m.Field != automation.Field && state != nil && !identity.MayRead(c.Reader, c.Author, state)
	}
	if !c.IsAutomated || c.IsAdministrator || c.Action != ActionAutomate || !slices.ContainsFunc(c.Mutations, isHidden) {
		return nil, nil
	}
	return Forbidden(i18n.T("desk.ruleOnRestricted", "Only a member of its team can edit a restricted record.")), nil
}

// checkPublisher returns the error for the draft of a rule or recurrence that goes beyond what its publisher may do.
func (d *Desk) checkPublisher(r record.Reader, draft record.Draft) error {
	reason, err := d.ProtectFacts(r, draft)
	if reason == nil || err != nil {
		return err
	}
	return fault.New(fault.Forbidden, "desk.automate", i18n.T(
		"desk.beyondPublisher",
		"The person who published this rule may not make this change. {{.reason}} "+
			"An administrator can confirm the rule under Configuration → Automation review.",
		"reason", reason.Message(),
	))
}
