package record

// FieldLinks is the set that holds a record's links to other records.
const FieldLinks = "links"

// Keys in the map that encodes a link.
const (
	linkAs = "as"
	linkTo = "to"
)

// Link is a typed relationship from the record that holds it to another.
type Link struct {
	As string // the relationship's key, such as "caused_by"
	To ID
}

// Value returns the link as an element of FieldLinks. Equal links have equal values, so adding one twice has no effect.
func (l Link) Value() Value {
	return Named(map[string]Value{linkAs: Text(l.As), linkTo: Ref(l.To)})
}

// LinkIn decodes an element of FieldLinks. It returns false if the key or the target is missing.
func LinkIn(value Value) (Link, bool) {
	named := value.AsNamed()
	link := Link{As: named[linkAs].AsText(), To: named[linkTo].AsRef()}
	return link, link.As != "" && link.To != ID{}
}

// LinksOf returns the links that a record holds.
func LinksOf(state *State) []Link {
	var links []Link
	for _, element := range state.Fields[FieldLinks].Elements {
		if link, ok := LinkIn(element.Value); ok {
			links = append(links, link)
		}
	}
	return links
}
