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
func (s *chunkedSlice[T]) grow() uint32 {
	if s.length%chunkSize == 0 {
		s.chunks = append(s.chunks, new([chunkSize]T))
	}
	s.length++
	return s.length - 1
}

// at returns the element at an index that grow returned.
func (s *chunkedSlice[T]) at(index uint32) *T { return &s.chunks[index/chunkSize][index%chunkSize] }
