package erasure

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/google/uuid"

	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/format/markdown"
)

// The leader keeps nothing by which it could recognise an erased text in a quotation. It therefore asks whoever erased it to review what
// was written on the record without knowledge of the erasure.

const (
	actionReviewErasure = "review_erasure"
	// reviewAgeMax keeps an upgraded leader from asking about texts that arrived long ago.
	reviewAgeMax = 7 * 24 * time.Hour
	// onlineDelayMax is the longest time between an edit and its commit for which its author counts as online.
	onlineDelayMax = time.Minute
)

// lastErasures returns the position in a history of each person's last committed erasure.
func lastErasures(rows []record.Change) (positions []int) {
	for i, row := range rows {
		if row.Action == record.ActionRedact && row.Author != (record.ID{}) && row.Field != "" && row.Commit > 0 {
			positions = append(slices.DeleteFunc(positions, func(at int) bool { return rows[at].Author == row.Author }), i)
		}
	}
	return positions
}

func isComment(m record.Mutation) bool {
	return m.Op == record.OpAppend && (m.Field == trait.FieldNotes || m.Field == trait.FieldReplies)
}

// NoteSeenErasures makes a comment name its record's erasures as seen. A phone may not have seen what its node knows.
func NoteSeenErasures(d *desk.Desk, m *record.Mutation) {
	if !isComment(*m) || d.IsClientAction() {
		return
	}
	rows, _ := d.History(m.Record) // without it, somebody is asked for a needless review
	for _, at := range lastErasures(rows) {
		if !slices.Contains(m.Seen, rows[at].Edit) {
			m.Seen = append(slices.Clip(m.Seen), rows[at].Edit)
		}
	}
}

// TypedFields returns the fields of a record in which an edit writes free text.
func TypedFields(d *desk.Desk, state *record.State, e *record.Edit) (names []string) {
	kind, known := d.Kinds().Kind(state.Kind)
	for _, m := range e.Mutations {
		if !known || m.Record != state.ID || m.Op.Redacts() || m.Op == record.OpRemove {
			continue
		}
		for _, pair := range WrittenBy(&m) {
			field, _ := kind.Field(pair.Field)
			if desk.IsErasable(state.Kind, &field) && cmp.Or(pair.Value.AsText(), pair.Value.AsNamed()[trait.ItemText].AsText()) != "" {
				names = append(names, pair.Field)
			}
		}
	}
	return names
}

// mayQuoteErased reports whether a record shows an erased value or has a comment that somebody typed. Only its history tells more.
func mayQuoteErased(d *desk.Desk, state *record.State) bool {
	if !d.Kinds().Has(state.Kind, trait.HasComments) {
		return false
	}
	isTyped := func(item record.Item) bool { return item.On == 0 && item.Author != record.ID{} }
	for name, field := range state.Fields {
		if len(field.Values) > 0 && field.Values[0].Value.Equal(erasedText) ||
			(name == trait.FieldNotes || name == trait.FieldReplies) && slices.ContainsFunc(field.Items, isTyped) {
			return true
		}
	}
	return false
}

var erasedText = record.Text(record.Removed)

// requestErasureReviews proposes a note that mentions whoever erased something, once for each author and device that missed the erasure.
func requestErasureReviews(c *desk.JobContext) (drafts []record.Draft, err error) {
	if c.Desk.Spaces() == nil || !mayQuoteErased(c.Desk, c.State) {
		return nil, nil
	}
	rows, _ := c.Desk.History(c.State.ID)
	for _, at := range lastErasures(rows) {
		erasure, isRequested := &rows[at], map[record.ID]bool{}
		for i, row := range rows {
			item := uuid.NewSHA1(c.State.ID, fmt.Append(nil, actionReviewErasure, erasure.Edit, row.Author, row.Edit.Device))
			if row.Commit == 0 || !desk.IsPersonsAction(row.Author, row.Action) || i > 0 && rows[i-1].Edit == row.Edit ||
				isRequested[item] {
				continue
			}
			if isRequested[item], err = wroteUnaware(c, &row, erasure, i > at); err != nil {
				return nil, err
			}
			if !isRequested[item] {
				continue
			}
			text := c.Desk.Locale().Text(i18n.T(
				"desk.reviewAfterErasure",
				"{{.author}} may not have seen the permanent erasure by {{.eraser}} when writing here. Check whether their texts repeat the erased content, and erase them too if they do.",
				"author", c.Desk.NameOf(row.Author), "eraser", c.Desk.NameOf(erasure.Author),
			))
			if note := desk.SystemNote(c.State.ID, item, markdown.Escape(text), erasure.Author); !desk.HasAllEntries(c.State, note[:1]) {
				drafts = append(drafts, desk.SystemDraft(c.State.Space, actionReviewErasure, note))
			}
		}
	}
	return drafts, nil
}

// wroteUnaware reports whether the edit of a history row has a text that crossed an erasure. isLater says that it was committed after the
// erasure. A desktop's comment names the erasures that its author saw, and for other texts the times decide.
func wroteUnaware(c *desk.JobContext, row, erasure *record.Change, isLater bool) (bool, error) {
	isFromPhone := row.Edit.HoldsClientActions()
	e, _ := c.Desk.Spaces().Edit(row.Edit) // an erased edit cannot be decoded
	if e == nil || row.Edit.Device == erasure.Edit.Device && !isFromPhone {
		return false, nil
	}
	hasComment := slices.ContainsFunc(e.Mutations, isComment)
	isUnguarded := func(field string) bool { return hasComment || field != erasure.Field } // see KeepErased
	if !slices.ContainsFunc(TypedFields(c.Desk, c.State, e), isUnguarded) ||
		slices.ContainsFunc(e.Mutations, func(m record.Mutation) bool { return slices.Contains(m.Seen, erasure.Edit) }) {
		return false, nil
	}
	arrived, err := c.Desk.Spaces().DecidedAt(row.Edit)
	if err != nil || c.Now.Sub(arrived.Time()) > reviewAgeMax {
		return false, err
	}
	if !isLater {
		return arrived > erasure.At, nil
	}
	erased, err := c.Desk.Spaces().DecidedAt(erasure.Edit)
	return hasComment && (isFromPhone || !desk.IsNode(c.Reader, row.Edit.Device)) || row.At < erased ||
		row.At.Add(onlineDelayMax) < arrived, err
}
