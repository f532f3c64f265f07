package query

// pageRows is how many elements a page of pages holds.
const pageRows = 1024

// pages holds one element for each row. It grows without moving what it holds: with a million rows a move would be felt.
type pages[T any] struct {
	list   []*[pageRows]T
	length uint32
}

// grow adds a zero element and gives its place.
func (p *pages[T]) grow() uint32 {
	if p.length%pageRows == 0 {
		p.list = append(p.list, new([pageRows]T))
	}
	p.length++
	return p.length - 1
}

// at gives the element at a place that grow gave.
func (p *pages[T]) at(place uint32) *T { return &p.list[place/pageRows][place%pageRows] }
