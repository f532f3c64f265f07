package query

// chunkSize is the number of elements in one chunk of a chunkedSlice.
const chunkSize = 1024

// chunkedSlice holds one element per row. It grows without copying its elements, which would cause a noticeable pause with a million
// rows.
type chunkedSlice[T any] struct {
	chunks []*[chunkSize]T
	length uint32
}

// grow appends a zero element and returns its index.
func (p *chunkedSlice[T]) grow() uint32 {
	if p.length%chunkSize == 0 {
		p.chunks = append(p.chunks, new([chunkSize]T))
	}
	p.length++
	return p.length - 1
}

// at returns the element at an index that grow returned.
func (p *chunkedSlice[T]) at(index uint32) *T { return &p.chunks[index/chunkSize][index%chunkSize] }
