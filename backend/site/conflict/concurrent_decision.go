package conflict

import (
	"cmp"
	"slices"
	"time"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/desk/offline"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store"
	"holdfast/backend/engine/workflow"
	"holdfast/backend/site"
	"holdfast/backend/site/parked"
)

// DecisionConflict describes the decision that a parked action has met.
type DecisionConflict struct {
	By       *site.Ref `json:"by,omitempty" doc:"who made the current decision; absent for the system"`
	CanApply bool      `json:"canApply" doc:"retrying the edit would succeed for the reader"`
}

// metDecision is the decision because of which an action was parked. It is read from the current record instead of a stored sentence, so
// that an erased reason does not live on in it.
type metDecision struct {
	record.Origin
	state  *record.State
	kind   *record.Kind
	wanted map[string]record.Value
	fields []record.Definition // the status alone, or else the fields whose values differ
	own    []record.Definition // the action's fields, which are other ones if either side is a merge
}

// decisionMetBy returns the decision that an action met, or nil if it was parked for another reason or no difference remains. Of
// several records, it takes the one that was decided last.
func decisionMetBy(v *Reviewer, action parked.Action) (newest *metDecision, err error) {
	cause := action.Cause()
	if offline.MetReply(cause.Outcome.Reason) ||
		!offline.IsConcurrentDecision(cause.Outcome.Reason) && parked.ReasonCode(cause) != record.ReasonClaimed {
		return nil, nil
	}
	for _, id := range parked.EditedRecords(cause.Edit) {
		state, err := v.Store.View(id)
		if err != nil {
			return nil, err
		}
		if state == nil {
			continue
		}
		kind, known := v.Kinds.Kind(state.Kind)
		if !known {
			continue
		}
		met := &metDecision{state: state, kind: kind, wanted: desk.ValuesSetBy(cause.Edit.Mutations)[id]}
		final := desk.ValuesSetBy(action.AsOneEdit().Mutations)[id]
		for name := range met.wanted {
			met.wanted[name] = final[name]
		}
		if met.findMerge(v, cause) || met.findPeriod(cause) {
			return met, nil
		}
		if parked.ReasonCode(cause) != string(workflow.NotAllowed) { // the status is not what it lost over
			delete(met.wanted, site.StateField(kind))
		}
		if met.findFields(v); len(met.fields) > 0 && (newest == nil || met.At > newest.At) {
			newest, met.own = met, met.fields
		}
	}
	return newest, nil
}

// findMerge finds the fields of both sides and reports true if one of them is a merge.
func (d *metDecision) findMerge(v *Reviewer, cause store.ParkedEdit) bool {
	rules := v.Desk.RulesOf(d.kind.Name)
	own, other := []string{rules.MergeField}, offline.DecisionMissedByMerge(v.Desk, d.state, cause.Edit)
	if offline.MetMerge(cause.Outcome.Reason) && len(d.state.Shown(rules.MergeField)) > 0 {
		own, other = rules.Together, own
		if status := site.StateField(d.kind); len(d.wanted[status]) > 0 {
			own = []string{status}
		}
	}
	for _, field := range d.kind.Fields {
		if _, isSet := d.wanted[field.Name]; isSet && slices.Contains(own, field.Name) {
			d.own = append(d.own, field)
		}
	}
	if len(d.own) == 0 {
		return false
	}
	for _, name := range other {
		field, _ := d.kind.Field(name)
		d.Origin, d.fields = d.state.Origin(name), append(d.fields, field)
	}
	return len(other) > 0
}

// findPeriod finds the fields of both sides and reports true if they are the two ends of a period that the action would reverse.
func (d *metDecision) findPeriod(cause store.ParkedEdit) bool {
	ownName, otherName := offline.ReversedFields(cause.Outcome.Reason)
	own, _ := d.kind.Field(ownName)
	other, isKnown := d.kind.Field(otherName)
	if !isKnown || len(d.wanted[ownName]) == 0 {
		return false
	}
	d.Origin, d.own, d.fields = d.state.Origin(otherName), []record.Definition{own}, []record.Definition{other}
	return true
}

// findFields finds the disputed fields, and the newest edit that set one of them. If both people chose the same status, that still
// describes what they did, unless they differ in a joint decision such as who gets an asset.
func (d *metDecision) findFields(v *Reviewer) {
	status, _ := d.kind.Field(site.StateField(d.kind))
	wantedStatus, setsStatus := d.wanted[status.Name]
	var decided record.Origin
	if values := d.state.Fields[status.Name].Values; len(values) > 0 {
		decided = v.ResolveOrigin(values[0])
	}
	for _, field := range d.kind.Fields {
		wanted, isSet := d.wanted[field.Name]
		values := d.state.Fields[field.Name].Values
		if !isSet || len(values) == 0 || field.Hidden || wanted.Equal(values[0].Value) {
			continue
		}
		if origin := v.ResolveOrigin(values[0]); !setsStatus || origin.Edit == decided.Edit {
			if d.fields = append(d.fields, field); origin.At >= d.At {
				d.Origin = origin
			}
		}
	}
	isJoint := func(field record.Definition) bool {
		return slices.Contains(v.Desk.RulesOf(d.kind.Name).Together, field.Name)
	}
	if setsStatus && (!slices.ContainsFunc(d.fields, isJoint) || !wantedStatus.Equal(d.state.Shown(status.Name))) {
		d.Origin, d.fields = decided, []record.Definition{status}
	}
}

// describe says in an action's view who decided what and when.
func (d *metDecision) describe(v *Reviewer, view *ParkedEdit) {
	view.Decision = &DecisionConflict{By: v.Ref(d.Author), CanApply: view.Options.Apply}
	own := d.deed(v, d.own, view.By, view.At, func(field string) record.Value { return d.wanted[field] })
	other := d.deed(v, d.fields, view.Decision.By, d.When().Time(), d.state.Shown)
	if d.kind.Name == desk.Repository && own.String() == other.String() { // One person published on two devices within a minute.
		other = i18n.T("api.publishedElsewhere", "A version from another device came first")
	}
	sentence := i18n.T("api.twoDecisions", "{{.parked}}. {{.current}}.", "parked", own, "current", other)
	reasons, corrections := d.reasons(v)
	if len(reasons) > 0 {
		sentence = i18n.T(
			"api.twoDecisionsWithReason", "{{.parked}}. {{.current}}: “{{.reason}}”", "parked", own, "current", other,
			"reason", i18n.Join("; ", reasons...),
		)
	}
	sentence = i18n.Join(" ", append([]i18n.Text{sentence}, corrections...)...)
	if d.fields[0].Name == v.Desk.RulesOf(d.kind.Name).MergeField {
		sentence = i18n.Join(" ", sentence, i18n.T("api.applyingUnmerges", "Applying the decision undoes the merge."))
	}
	view.Reason.Sentence = sentence
}

// reasons returns the texts that were entered with the current status, and a sentence for each that was corrected since.
func (d *metDecision) reasons(v *Reviewer) (texts, corrections []i18n.Text) {
	machine, hasWorkflow := v.Desk.WorkflowOf(d.state)
	if !hasWorkflow || d.fields[0].Rule != record.RuleState {
		return nil, nil
	}
	for _, name := range machine.Required("", d.state.Text(d.fields[0].Name)) {
		field, _ := d.kind.Field(name)
		isText := field.Type == record.TypeText || field.Type == record.TypeMarkdown
		switch by, text := d.state.Origin(name), i18n.Verbatim(v.DisplayUnescaped(d.kind.Name, field, d.state.Shown(name))); {
		case !isText || d.state.Text(name) == "":
		case by.Edit == d.Edit || by.At > d.At && d.state.Shown(name).IsErased():
			texts = append(texts, text)
		case by.At > d.At:
			deed := d.deed(v, []record.Definition{field}, v.Ref(by.Author), by.When().Time(), d.state.Shown)
			corrections = append(corrections, i18n.T("api.correctedReason", "{{.deed}}: “{{.reason}}”", "deed", deed, "reason", text))
		}
	}
	return texts, corrections
}

// deed says what one of the two people did, without a full stop. A status that the site has renamed is quoted.
func (d *metDecision) deed(
	v *Reviewer, decided []record.Definition, by *site.Ref, at time.Time, chosen func(string) record.Value,
) i18n.Text {
	name, when := cmp.Or(by.TitleOrEmpty(), "Holdfast"), momentInWords(v, at)
	byReader := func(you, other i18n.Text) i18n.Text {
		if by != nil && by.ID == v.Actor.Person.String() {
			return you
		}
		return other
	}
	if d.kind.Name == desk.Repository {
		return byReader(
			i18n.T("api.youPublished", "You published a configuration {{.when}}", "when", when),
			i18n.T("api.personPublished", "{{.person}} published a configuration {{.when}}", "person", name, "when", when),
		)
	}
	if field := decided[0].Name; field == v.Desk.RulesOf(d.kind.Name).MergeField && len(chosen(field)) > 0 {
		into := cmp.Or(v.Ref(chosen(field).AsRef()), &site.Ref{})
		other := cmp.Or(into.Number, into.Title)
		return byReader(
			i18n.T("api.youMerged", "You merged it into {{.other}} {{.when}}", "other", other, "when", when),
			i18n.T("api.personMerged", "{{.person}} merged it into {{.other}} {{.when}}", "person", name, "other", other, "when", when),
		)
	}
	userField := v.Presenter(d.kind.Name).UserField
	if slices.ContainsFunc(decided, func(field record.Definition) bool { return field.Name == userField }) {
		if len(chosen(userField)) == 0 {
			return byReader(
				i18n.T("api.youCheckedIn", "You checked it in {{.when}}", "when", when),
				i18n.T("api.personCheckedIn", "{{.person}} checked it in {{.when}}", "person", name, "when", when),
			)
		}
		user := v.Ref(chosen(userField).AsRef()).Label()
		return byReader(
			i18n.T("api.youCheckedOut", "You checked it out to {{.user}} {{.when}}", "user", user, "when", when),
			i18n.T("api.personCheckedOut", "{{.person}} checked it out to {{.user}} {{.when}}", "person", name, "user", user, "when", when),
		)
	}
	if decided[0].Rule != record.RuleState {
		var labels []i18n.Text
		for _, field := range decided {
			labels = append(labels, i18n.Term(field.Label))
		}
		fields := i18n.And(labels...)
		return byReader(
			i18n.T("api.youSetFields", "You changed {{.fields}} {{.when}}", "when", when, "fields", fields),
			i18n.T("api.personSetFields", "{{.person}} changed {{.fields}} {{.when}}", "person", name, "when", when, "fields", fields),
		)
	}
	label := v.Display(d.kind.Name, decided[0], chosen(decided[0].Name))
	switch {
	case i18n.IsLabelOf(label, "Resolved"):
		return byReader(
			i18n.T("api.youResolved", "You resolved this {{.when}}", "when", when),
			i18n.T("api.personResolved", "{{.person}} resolved this {{.when}}", "person", name, "when", when),
		)
	case i18n.IsLabelOf(label, "On hold"):
		return byReader(
			i18n.T("api.youHeld", "You put it on hold {{.when}}", "when", when),
			i18n.T("api.personHeld", "{{.person}} put it on hold {{.when}}", "person", name, "when", when),
		)
	}
	to := i18n.Term(label)
	return byReader(
		i18n.T("api.youSetStatus", "You set the status to “{{.to}}” {{.when}}", "when", when, "to", to),
		i18n.T("api.personSetStatus", "{{.person}} set the status to “{{.to}}” {{.when}}", "person", name, "when", when, "to", to),
	)
}

// momentInWords returns a time in the site's zone, with its date unless that is today.
func momentInWords(v *Reviewer, at time.Time) i18n.Text {
	at = at.In(v.Zone())
	if at.Format(time.DateOnly) == v.Now().In(v.Zone()).Format(time.DateOnly) {
		return i18n.T("api.atTime", "at {{.time}}", "time", v.Locale.Time(at))
	}
	return i18n.T("api.onDayAtTime", "on {{.day}} at {{.time}}", "day", i18n.Date(at), "time", v.Locale.Time(at))
}
