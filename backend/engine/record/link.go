package record

// FieldLinks is the set in which a record keeps what it has to do with others.
const FieldLinks = "links"

// Names in the map of a link.
const (
	linkAs = "as"
	linkTo = "to"
)

// Link says what another record is to the one that holds it.
type Link struct {
	As string // the key of a meaning, such as "caused_by"
	To ID
}

// Value gives the member of FieldLinks that stands for the link. Equal links have equal values, so the same one made twice is one.
func (l Link) Value() Value {
	return Named(map[string]Value{linkAs: Text(l.As), linkTo: Ref(l.To)})
}

// LinkIn reads a member of FieldLinks; false for one that names no record.
func LinkIn(value Value) (Link, bool) {
	named := value.AsNamed()
	link := Link{As: named[linkAs].AsText(), To: named[linkTo].AsRef()}
	return link, link.As != "" && link.To != ID{}
}

// LinksOf gives the links that a record holds.
func LinksOf(state *State) []Link {
	var links []Link
	for _, element := range state.Fields[FieldLinks].Elements {
		if link, ok := LinkIn(element.Value); ok {
			links = append(links, link)
		}
	}
	return links
}
