package site

import (
	"context"
	"slices"
	"strings"
	"unicode"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/succession"
)

// DuplicatePair is two records that may stand for the same thing.
type DuplicatePair struct {
	Duplicate RecordSummary `json:"duplicate"`
	Into      RecordSummary `json:"into" doc:"the record to keep: the older one, unless only the other is active or has roles"`
	Reason    i18n.Text     `json:"reason"`
}

// DuplicatePairs lists suggested merges, those with a shared identifier first.
type DuplicatePairs struct {
	Total int             `json:"total"`
	Pairs []DuplicatePair `json:"pairs" doc:"the first 200"`
}

// DuplicatesInput selects the records to compare.
type DuplicatesInput struct {
	Kind string `query:"kind" required:"true" doc:"person, asset, supplier, location or team"`
}

// DistinctRequest names the other record of a suggestion.
type DistinctRequest struct {
	Of string `json:"of" format:"uuid"`
}

const duplicatePairsMax = 200

// legalForms are the endings that a company's name is written with or without.
var legalForms = strings.Fields("ab ag bv co corp gmbh inc kg limited llc ltd nv plc sa sarl sas se spa srl")

// SuggestDuplicates finds the records of a kind that share an identifier, or have similar names and nothing that tells them apart. It
// reads all of them. It fails with fault.Invalid for a kind that cannot be merged.
func SuggestDuplicates(_ context.Context, r *ReadContext, in *DuplicatesInput) (DuplicatePairs, error) {
	found := DuplicatePairs{Pairs: []DuplicatePair{}}
	kind, known := r.Kinds.Kind(in.Kind)
	if !known || !kind.Has(succession.Mergeable) {
		return found, fault.New(
			fault.Invalid, "api.duplicates", i18n.T("merge.kinds", "Choose one of these types: person, asset, supplier, location, team."),
		)
	}
	all, suggested := r.Cache.Find(kind.Name, nil), map[[2]int]bool{}
	suggest := func(i, j int, reason i18n.Text) {
		pair := [2]int{min(i, j), max(i, j)}
		kept, duplicate := all[pair[0]], all[pair[1]]
		if claimToStay(duplicate) > claimToStay(kept) {
			kept, duplicate = duplicate, kept
		}
		if i == j || suggested[pair] || isDistinct(kept, duplicate) || isDistinct(duplicate, kept) || succession.IsRetired(kept) {
			return
		}
		suggested[pair] = true
		if found.Total++; found.Total <= duplicatePairsMax {
			found.Pairs = append(found.Pairs, DuplicatePair{r.RecordSummary(duplicate.ID), r.RecordSummary(kept.ID), reason})
		}
	}
	for _, field := range kind.Fields {
		holders := map[string]int{}
		for i, state := range all {
			for _, value := range identifiersIn(state, &field) {
				if first, isHeld := holders[strings.ToLower(value)]; isHeld {
					suggest(first, i, i18n.Join(": ", i18n.Term(field.Label), i18n.Verbatim(value)))
				} else {
					holders[strings.ToLower(value)] = i
				}
			}
		}
	}
	names := make([]string, len(all))
	for i, state := range all {
		names[i] = comparedName(kind, state)
	}
	for _, pair := range identity.SimilarPairs(names) {
		if !areToldApart(kind, all[pair[0]], all[pair[1]]) {
			suggest(pair[0], pair[1], i18n.T("merge.similarName", "Same or similar name"))
		}
	}
	return found, nil
}

// identifiersIn returns the values of a field that two different things would not share.
func identifiersIn(state *record.State, field *record.Definition) []string {
	if field.Name == identity.FieldEmail {
		return identity.AllEmails(state)
	}
	if field.Rule != record.RuleUnique && field.Name != identity.FieldEmployeeNumber {
		return nil
	}
	return slices.DeleteFunc([]string{state.Text(field.Name)}, func(text string) bool { return text == "" || text == record.Removed })
}

// comparedName returns a record's name without a legal form, or "" if it was erased.
func comparedName(kind *record.Kind, state *record.State) string {
	name := strings.ToLower(strings.TrimPrefix(state.Text(kind.Title), record.Removed))
	words := strings.FieldsFunc(name, func(r rune) bool { return unicode.IsSpace(r) || unicode.IsPunct(r) })
	for kind.Name != identity.Person && kind.Shared && len(words) > 1 && slices.Contains(legalForms, words[len(words)-1]) {
		words = words[:len(words)-1]
	}
	return strings.Join(words, " ")
}

// areToldApart reports whether two namesakes differ in an identifier or in where they are. One person may have had two logins.
func areToldApart(kind *record.Kind, a, b *record.State) bool {
	return !kind.Shared && a.Space != b.Space || slices.ContainsFunc(kind.Fields, func(field record.Definition) bool {
		tells := field.Rule == record.RuleUnique && field.Name != identity.FieldLogin ||
			field.Name == identity.FieldEmployeeNumber || field.Name == identity.FieldParentLocation
		return tells && len(a.Shown(field.Name)) > 0 && len(b.Shown(field.Name)) > 0 && !a.Shown(field.Name).Equal(b.Shown(field.Name))
	})
}

// claimToStay ranks a record by what would be lost if it were the duplicate.
func claimToStay(state *record.State) int {
	switch {
	case succession.IsRetired(state):
		return 0
	case len(state.Texts(identity.FieldRoles)) > 0, identity.IsConfidential(state):
		return 2
	}
	return 1
}

func isDistinct(state, from *record.State) bool {
	return slices.Contains(state.Texts(succession.FieldDistinct), from.ID.String())
}

// MarkDistinct stops two records from being suggested as duplicates, for everybody.
func MarkDistinct(ctx context.Context, r *ReadContext, state *record.State, in *DistinctRequest) (RecordView, error) {
	other, err := r.FindAny(ctx, in.Of)
	if err != nil {
		return RecordView{}, err
	}
	mark := record.Mutation{Op: record.OpAdd, Field: succession.FieldDistinct, Value: record.Text(other.ID.String())}
	return r.RecordResponse(r.Desk.Edit(ctx, r.Actor, desk.Intent{Record: state.ID, Mutations: []record.Mutation{mark}}))
}
