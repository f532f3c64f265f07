package meeting

import (
	"slices"
	"strings"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/change"
)

// Why a change is on an agenda.
const (
	ToDecide    = "decide"
	ToReview    = "review"
	PreApproved = "preapproved"
	Discussed   = "discussed" // somebody put it there, or something was said of it
)

// Topic is a change as far as it matters to an agenda.
type Topic struct {
	Type, State, CloseCode string
	Risk                   change.Risk
	Services               []record.ID
	OnHold                 bool
}

// TopicOf reads the record of a change.
func TopicOf(state *record.State) *Topic {
	return &Topic{
		Type: state.Shown(change.FieldType).AsText(), State: state.Shown(trait.FieldStatus).AsText(), CloseCode: state.Shown(change.FieldCloseCode).AsText(),
		Risk: change.Risk(state.Shown(change.FieldRisk).AsText()), Services: state.Refs(change.FieldServices), OnHold: state.Shown(change.FieldOnHold).AsFlag(),
	}
}

// PartFor gives in which part of a meeting's agenda a change stands; "": in none. linked says that the two are linked, which no filter undoes.
func PartFor(held *record.State, topic *Topic, linked bool) string {
	state := held.Shown(trait.FieldStatus).AsText()
	services := held.Fields[FieldServices].Elements
	concerned := len(services) == 0 || slices.ContainsFunc(services, func(e record.Element) bool { return slices.Contains(topic.Services, e.Value.AsRef()) })
	slight := topic.Type != change.Emergency && topic.Risk.Below(change.Risk(held.Shown(FieldLeastRisk).AsText()))
	switch {
	case state == Held, state == Cancelled, topic.OnHold, !concerned && !linked:
	case topic.State == change.Authorize && (!slight || linked):
		return ToDecide
	case topic.State == change.Review && (topic.Type == change.Emergency || topic.CloseCode != change.Successful):
		return ToReview
	case topic.State == change.Scheduled && topic.Type == change.Standard:
		return PreApproved
	}
	if linked {
		return Discussed
	}
	return ""
}

// Names in the map of a minute, and of an entry of the attendance.
const (
	itemAbout = "about"
	itemChair = "chair"
)

// Minute gives the note of a meeting that says something of a change. It begins with its number, for search and paper.
func Minute(about record.ID, number, text string) record.Value {
	return record.Named(map[string]record.Value{itemAbout: record.Ref(about), trait.ItemText: record.Text(number + ": " + text)})
}

// Minutes gives what a meeting noted of a change, oldest first.
func Minutes(held *record.State, about record.ID) []string {
	minutes := []string{}
	notes := held.Fields[trait.FieldNotes].Items
	takenBack := trait.TakenBack(notes)
	for _, note := range notes {
		if named := note.Value.AsNamed(); named[itemAbout].AsRef() == about && !takenBack[note.ID] {
			_, text, _ := strings.Cut(named[trait.ItemText].AsText(), ": ")
			minutes = append(minutes, text)
		}
	}
	return minutes
}

// Attending gives the entry by which a member lets a chair note their answers; by the zero id they leave.
func Attending(chair record.ID) record.Value {
	return record.Named(map[string]record.Value{itemChair: record.Ref(chair)})
}

// Present gives who is in a meeting under a chair, in the order in which they came.
func Present(held *record.State, chair record.ID) []record.ID {
	var present []record.ID
	for _, item := range held.Fields[FieldAttendance].Items {
		present = slices.DeleteFunc(present, func(member record.ID) bool { return member == item.Author })
		if chair != (record.ID{}) && item.Value.AsNamed()[itemChair].AsRef() == chair {
			present = append(present, item.Author)
		}
	}
	return present
}

// ChairedBy gives for whom a person speaks: nobody but in session.
func ChairedBy(held *record.State, chair record.ID) []record.ID {
	if held.Kind != Meeting || held.Shown(trait.FieldStatus).AsText() != InSession {
		return nil
	}
	return Present(held, chair)
}
