package query

import "bytes"

// Covered gives a file whose only block has a content, and Uncovered the content of such a file.
func Covered(content []byte) []byte {
	var file bytes.Buffer
	w, err := newBlockWriter(&file, nil)
	if err != nil {
		panic(err)
	}
	w.block = append(w.block, content...)
	w.flush()
	return file.Bytes()
}

func Uncovered(file []byte) []byte {
	return file[len(blocksMagic)+saltBytes+4 : len(file)-4]
}
