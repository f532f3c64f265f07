package query

import "bytes"

// SealSnapshot returns a snapshot file with one block of the given content. UnsealSnapshot returns the content of such a file.
func SealSnapshot(content []byte) []byte {
	var file bytes.Buffer
	w, err := newBlockWriter(&file, nil)
	if err != nil {
		panic(err)
	}
	w.block = append(w.block, content...)
	w.flush()
	return file.Bytes()
}

func UnsealSnapshot(file []byte) []byte {
	return file[len(blocksMagic)+saltBytes+4 : len(file)-4]
}
