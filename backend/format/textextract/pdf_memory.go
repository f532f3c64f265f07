package textextract

import "github.com/tetratelabs/wazero/experimental"

const (
	pdfMemoryUsual = 32 << 20
	pdfMemoryMax   = 512 << 20
)

// Allocate returns the memory of a new instance.
func (e *pdfEngine) Allocate(_, _ uint64) experimental.LinearMemory {
	return &pdfMemory{limit: uint64(e.memoryMax)}
}

// pdfMemory moves at most once. The runtime's own memory grows in small steps, whose abandoned copies add up to several times its limit.
type pdfMemory struct {
	content []byte
	limit   uint64
}

// Reallocate returns nil beyond the limit, at which PDFium gives up.
func (m *pdfMemory) Reallocate(size uint64) []byte {
	if size > m.limit {
		return nil
	}
	if size > uint64(cap(m.content)) {
		capacity := m.limit
		if size <= pdfMemoryUsual {
			capacity = pdfMemoryUsual
		}
		m.content = append(make([]byte, 0, capacity), m.content...)
	}
	m.content = m.content[:size]
	return m.content
}

// Free leaves the memory to the garbage collector, because an instance that was killed may still be running.
func (*pdfMemory) Free() {}
