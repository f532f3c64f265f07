package service

import (
	"cmp"
	"context"
	"maps"
	"strconv"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/change"
	"holdfast/backend/itsm/change/changeconfig"
	"holdfast/backend/site"
)

// ScheduleConflict is a conflict between a change and another change, a maintenance window or a blackout.
type ScheduleConflict struct {
	Kind    string              `json:"kind" enum:"asset,related,person,window,blackout" doc:"person: the same person implements both; window: the change is outside the maintenance window"`
	Other   *site.RecordSummary `json:"other" doc:"the other change; null for a maintenance window or a change freeze"`
	Minutes int                 `json:"minutes" doc:"the duration, rounded up"`
	Reason  i18n.Text           `json:"reason" doc:"a description in one sentence"`
	Asset   *site.Ref           `json:"asset" doc:"the asset of this change"`
	Touches *site.Ref           `json:"touches" doc:"the asset of the other change, if it differs"`
	Label   string              `json:"label,omitempty" doc:"the name of the maintenance window or change freeze"`
	Blocks  bool                `json:"blocks" doc:"only an emergency change with a reason can be scheduled at this time"`
}

// RiskView is the risk assessment of a change.
type RiskView struct {
	Questions []RiskQuestion `json:"questions"`
	Risk      string         `json:"risk" doc:"low, moderate, high or very_high; empty until it is assessed"`
	Score     *int           `json:"score" doc:"0 to 100; null while a question is open"`
	Sum       int            `json:"sum" doc:"the sum of the answers' points"`
	MaxSum    int            `json:"most" doc:"the highest possible sum"`
	Condition i18n.Text      `json:"condition" doc:"the condition that raises the risk above its score; empty if there is none"`
}

// RiskQuestion is a question about a change, with the answer to it.
type RiskQuestion struct {
	Key     string       `json:"key"`
	Label   i18n.Text    `json:"label"`
	Weight  int          `json:"weight"`
	Answers []i18n.Text  `json:"answers" doc:"from lowest to highest risk"`
	Answer  *int         `json:"answer" doc:"the zero-based index of the chosen answer; null if unanswered"`
	Past    *RiskHistory `json:"past,omitempty" doc:"the track record of earlier changes"`
}

// RiskHistory is the track record of recent changes with the same procedure or team.
type RiskHistory struct {
	TrackRecordView
	By    string `json:"by" enum:"procedure,team"`
	Least int    `json:"least" doc:"the lowest answer that the track record allows"`
}

// conflictView converts a schedule conflict to its view, with a translatable description and whether it blocks the change.
func conflictView(v *site.Services, c *change.Conflict) ScheduleConflict {
	view := ScheduleConflict{
		Kind: string(c.Reason), Minutes: int((c.Time + time.Minute - 1) / time.Minute), Label: c.Label, Asset: v.Ref(c.Asset),
	}
	if c.Other != (record.ID{}) {
		other := v.RecordSummary(c.Other)
		view.Other = &other
	}
	if c.OtherAsset != c.Asset {
		view.Touches = v.Ref(c.OtherAsset)
	}
	view.Blocks = c.Blocks()
	title := func(ref *site.Ref) i18n.Text {
		if ref == nil {
			return i18n.T("change.unknownAsset", "an unknown asset")
		}
		return i18n.Verbatim(ref.Title)
	}
	during := i18n.N("change.minutes", view.Minutes, "{{.count}} minute", "{{.count}} minutes")
	other := ""
	if view.Other != nil {
		other = cmp.Or(view.Other.Number, view.Other.Provisional)
	}
	switch c.Reason {
	case change.SameAsset:
		view.Reason = i18n.T(
			"change.conflictSameAsset", "{{.other}} affects {{.asset}} at the same time. The overlap is {{.overlap}}.", "other", other,
			"asset", title(view.Asset), "overlap", during,
		)
	case change.RelatedAsset:
		view.Reason = i18n.T(
			"change.conflictRelatedAsset",
			"{{.other}} affects {{.related}}, which is related to {{.asset}}, at the same time. The overlap is {{.overlap}}.", "other",
			other, "related", title(view.Touches), "asset", title(view.Asset), "overlap", during,
		)
	case change.SamePerson:
		view.Reason = i18n.T(
			"change.conflictSamePerson", "The same person implements {{.other}} at the same time. The overlap is {{.overlap}}.", "other",
			other, "overlap", during,
		)
	case change.OutsideWindow:
		view.Reason = i18n.T(
			"change.conflictOutsideWindow", "The change runs for {{.overlap}} outside the maintenance window “{{.window}}”.", "overlap",
			during, "window", c.Label,
		)
	case change.InBlackout:
		view.Reason = i18n.T(
			"change.conflictFreeze", "The change overlaps the change freeze “{{.freeze}}” by {{.overlap}}.", "freeze", c.Label, "overlap",
			during,
		)
	}
	return view
}

// AssessRisk returns a change's risk questions with their answers, its score and its stored risk level. The question about past changes
// also gets the success rate of recent changes with the same procedure or team.
func AssessRisk(v *site.Services, state *record.State) RiskView {
	model := &changeconfig.Rules(v.Config.Published().Configuration()).RiskModel
	answers := change.ParseAnswers(state.Shown(change.FieldRiskAnswers))
	values := v.Desk.DerivationInputOf(state)
	isFinal := v.Desk.IsFinal(state)
	if past := v.Desk.Records().WhenFinished(state); isFinal {
		values.Lookup = func(id record.ID, field string) record.Value {
			return cmp.Or(past.Get(id), &record.State{}).Shown(field)
		}
	}
	facts := model.FactsOf(values.Value, values.Elements, values.Lookup, values.Created)
	found := model.Assess(answers, facts)
	view := RiskView{
		Questions: []RiskQuestion{}, Risk: state.Shown(change.FieldRisk).AsText(), Sum: found.Sum, MaxSum: found.MaxSum,
		Condition: i18n.Term(found.Condition),
	}
	if found.Score >= 0 {
		view.Score = &found.Score
	}
	for _, question := range model.Questions {
		entry := RiskQuestion{
			Key: question.Key, Label: i18n.Term(question.Label), Weight: question.Weight, Answers: i18n.Each(i18n.Term, question.Answers),
		}
		if answerIndex, given := answers[question.Key]; given {
			entry.Answer = &answerIndex
		}
		if question.Key == change.QuestionHistory && !isFinal {
			past, by := worstTrackRecord(v, state)
			if least, known := past.SuggestedAnswer(); known {
				entry.Past = &RiskHistory{TrackRecordView(past), by, least}
			}
		}
		view.Questions = append(view.Questions, entry)
	}
	return view
}

// AnswerRisk merges answers into a change's risk assessment, saves it, and returns the new assessment. The answer about past changes is
// raised to at least the risk that the success rate of recent changes with the same procedure or team suggests.
func AnswerRisk(ctx context.Context, r *site.ReadContext, state *record.State, answers map[string]int) (none RiskView, err error) {
	all := map[string]record.Value{}
	maps.Copy(all, state.Shown(change.FieldRiskAnswers).AsNamed())
	for key, answerIndex := range answers {
		if answerIndex < 0 || answerIndex >= change.AnswersPerQuestion {
			return none, fault.New(
				fault.Invalid, "api.answerRisk",
				i18n.T("change.invalidAnswer", "An answer must be a number from 0 to {{.max}}.", "max", change.AnswersPerQuestion-1),
			)
		}
		all[key] = record.Text(strconv.Itoa(answerIndex))
	}
	// The track record is stored as an answer. If it were looked up on every edit, another change's failure would invalidate this one's
	// approval.
	past, _ := worstTrackRecord(r.Services, state)
	if least, known := past.SuggestedAnswer(); known {
		given := change.ParseAnswers(record.Named(all))[change.QuestionHistory]
		all[change.QuestionHistory] = record.Text(strconv.Itoa(max(given, least)))
	}
	state, err = r.Desk.Edit(ctx, r.Actor, desk.Intent{
		Record:    state.ID,
		Mutations: []record.Mutation{state.SetMutation(change.FieldRiskAnswers, record.Named(all))},
	})
	if err != nil {
		return none, err
	}
	return AssessRisk(r.Services, state), nil
}
