package ticket

import (
	"regexp"
	"slices"
	"strings"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
)

// FieldRatings holds the caller's answers to the survey. The last one counts.
const FieldRatings = "ratings"

// Rating is one of them.
type Rating struct {
	Mark      int64  `json:"mark" minimum:"1" maximum:"5"`
	Recommend *int64 `json:"recommend,omitempty" minimum:"0" maximum:"10"`
	Text      string `json:"text,omitempty"`
}

// Valid reports whether its numbers are on their scales.
func (r *Rating) Valid() bool {
	return r.Mark >= 1 && r.Mark <= 5 && (r.Recommend == nil || *r.Recommend >= 0 && *r.Recommend <= 10)
}

// Bad reports whether somebody has to look into it; false for nil.
func (r *Rating) Bad() bool { return r != nil && r.Mark <= 2 }

// Value gives its entry.
func (r *Rating) Value() record.Value {
	said := map[string]record.Value{"mark": record.Integer(r.Mark), trait.ItemText: record.Text(r.Text)}
	if r.Recommend != nil {
		said["recommend"] = record.Integer(*r.Recommend)
	}
	return record.Named(said)
}

// RatingOn gives the one that counts, and who entered it when; nil: there is none.
func RatingOn(state *record.State) (*Rating, record.Origin) {
	for _, item := range slices.Backward(state.Fields[FieldRatings].Items) {
		said := item.Value.AsNamed()
		r := &Rating{Mark: said["mark"].AsInteger(), Text: said[trait.ItemText].AsText()}
		if len(said["recommend"]) > 0 {
			r.Recommend = new(said["recommend"].AsInteger())
		}
		if r.Valid() {
			return r, item.Origin
		}
	}
	return nil, record.Origin{}
}

var markWritten = regexp.MustCompile(`(?is)^([1-5])(?: ?(?:/|of|von) ?5| stars?| Sterne?)? *(?:$|\n|[-–,.!:]+(?:\s|$))(.*)`)

// RatingIn reads a mail that begins with a mark; nil for others, such as "3 printers fail".
func RatingIn(text string) *Rating {
	found := markWritten.FindStringSubmatch(text)
	if found == nil {
		return nil
	}
	return &Rating{Mark: int64(found[1][0] - '0'), Text: strings.TrimSpace(found[2])}
}
