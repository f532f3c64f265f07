package portal

import (
	"cmp"
	"slices"
	"strings"

	"github.com/google/uuid"

	"holdfast/backend/core/clock"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/desk/approvals"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/format/markdown"
	"holdfast/backend/itsm/knowledge"
	"holdfast/backend/service/form"
	"holdfast/backend/service/sla"
	"holdfast/backend/site"
)

// approvalRow is a record that awaits the visitor's approval, as the home page lists it.
type approvalRow struct {
	site.Ref
	Requester, Cost string
}

// fact is a labelled value of a record. The value of a long one is Markdown.
type fact struct {
	Label, Value string
	Long         bool
}

// approvalRows returns the records that await the visitor's approval, earliest deadline first.
func (v *visit) approvalRows() (rows []approvalRow, err error) {
	pending, err := v.services.PendingApprovals()
	for _, one := range pending.Records {
		id, _ := uuid.Parse(one.Record.ID) // an invalid id matches no record
		if state := v.records.Get(id); state != nil && v.mayRead(state) {
			rows = append(rows, approvalRow{one.Record, v.applicant(state), v.totalCost(state)})
		}
	}
	return rows, err
}

// applicant returns the name of a record's requester, or else of its author.
func (v *visit) applicant(state *record.State) string {
	return v.services.Desk.NameOf(cmp.Or(state.Ref(trait.FieldCaller), state.Created.Author))
}

// totalCost returns the price of a request from a form, or "" if it is free or its description no longer matches the answers.
func (v *visit) totalCost(state *record.State) string {
	answers := v.services.Desk.FormOf(state)
	if answers == nil || answers.Price == (form.Price{}) || !answers.IsDescribedBy(state.Text(trait.FieldDescription)) {
		return ""
	}
	return answers.Price.Display(v.Locale, answers.Currency())
}

// fieldsShownElsewhere are the fields under approval that the heading, the description or the requester's name already show.
var fieldsShownElsewhere = []string{
	trait.FieldTitle, trait.FieldDescription, knowledge.FieldBody, trait.FieldForm, trait.FieldAnswers, trait.FieldCaller,
}

// approvalFacts returns what an approver decides on besides the description: who asks, the cost, and every filled field that the kind puts
// under approval, such as a change's window, risk and plans. pending is nil once the visitor has voted.
func (v *visit) approvalFacts(state *record.State, pending *site.PendingApproval) (facts []fact) {
	add := func(label i18n.Text, value string, long bool) {
		if value != "" {
			facts = append(facts, fact{v.Localize(label), value, long})
		}
	}
	add(i18n.T("portal.requestedBy", "Requested by"), v.applicant(state), false)
	add(i18n.T("portal.cost", "Cost"), v.totalCost(state), false)
	if explanation, isResubmitted := approvals.Resubmitted(v.services.Desk, state); isResubmitted {
		add(i18n.T("portal.resubmitted", "Resubmitted after a rejection"), v.FormatTime(state.Origin(trait.FieldStatus).When()), false)
		add(i18n.T("portal.resubmitReason", "Why should the request be reconsidered?"), markdown.PlainText(explanation), false)
	}
	kind, _ := v.services.Desk.Kinds().Kind(state.Kind)
	for _, field := range cmp.Or(kind, &record.Kind{}).Fields {
		if field.Judged && field.Type != record.TypeEntry && !slices.Contains(fieldsShownElsewhere, field.Name) {
			add(i18n.Term(field.Label), v.formatField(state, field), field.Type == record.TypeMarkdown)
		}
	}
	if pending == nil {
		return facts
	}
	if pending.Change != nil && pending.Change.Clashes > 0 {
		add(i18n.T("portal.scheduleConflicts", "Schedule conflicts"), v.Locale.Integer(int64(pending.Change.Clashes)), false)
	}
	add(i18n.T("portal.onBehalfOf", "You decide on behalf of"), pending.Approval.For.TitleOrEmpty(), false)
	if until := pending.Approval.Until; until != nil {
		add(i18n.T("portal.decisionDue", "Decision due"), v.FormatTime(clock.At(*until)), false)
	}
	return facts
}

// formatField returns the value or the members of a field in the visitor's language and time zone, or "" if it is empty.
func (v *visit) formatField(state *record.State, field record.Definition) string {
	values := []record.Value{state.Shown(field.Name)}
	if field.Rule == record.RuleSet {
		values = desk.ElementsOf(state)(field.Name)
	}
	var texts []string
	for _, value := range values {
		if len(value) > 0 {
			texts = append(texts, v.formatValue(state, field, value))
		}
	}
	return strings.Join(texts, ", ")
}

// formatValue returns one value of a field for the visitor. A flag that is not set is "".
func (v *visit) formatValue(state *record.State, field record.Definition, value record.Value) string {
	switch field.Type {
	case record.TypeRef:
		ref := cmp.Or(v.services.Ref(value.AsRef()), &site.Ref{})
		return cmp.Or(ref.Title, ref.Number)
	case record.TypeChoice:
		return v.Locale.Term(v.services.Label(state.Kind, field.Name, value.AsText()))
	case record.TypeInteger:
		return v.Locale.Integer(value.AsInteger())
	case record.TypeMoney:
		return v.services.AmountOf(state, field.Name).Format(v.Locale)
	case record.TypeFlag:
		if value.AsFlag() {
			return v.Localize(i18n.T("portal.yes", "Yes"))
		}
		return ""
	case record.TypeInstant:
		if field.Day {
			return v.Locale.Date(sla.DateFromStored(value.AsInstant().Time(), v.zone()).Midnight(v.zone()))
		}
		return v.FormatTime(value.AsInstant())
	}
	return value.AsText()
}

// submitVote records the visitor's approval or rejection of a record that awaits it. A refused vote shows the record again with the
// reason.
func (v *visit) submitVote() error {
	page, err := v.newRecordView(v.requestedRecord())
	if err != nil {
		return err
	}
	round, err := uuid.Parse(v.FormValue("round"))
	if err != nil {
		return errPageNotFound
	}
	if page.Cancelled {
		return v.redirect("records/" + page.ID.String() + "?sent=cancelled")
	}
	if page.Asked == nil {
		v.ErrorMessage = i18n.T("portal.alreadyDecided", "This no longer awaits your decision. It may have been decided in the meantime.")
		return v.recordPage()
	}
	ballot := site.VoteInputBody{Round: round.String(), Approve: v.FormValue("vote") == "yes", Reason: v.FormValue("reason")}
	if _, err := site.CastVote(v.r.Context(), v.services.NewReadContext(), page.state, &ballot); err != nil {
		v.ErrorMessage = fault.MessageOf(err)
		v.NoticeInPage = fault.CodeOf(err) == desk.ReasonMissing // beside the field for the reason
		return v.recordPage()
	}
	if ballot.Approve {
		return v.redirect("records/" + page.ID.String() + "?sent=approved")
	}
	return v.redirect("records/" + page.ID.String() + "?sent=rejected")
}
