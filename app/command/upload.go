package command

import (
	"errors"
	"io"
)

// chunkBytes is how much of a file is uploaded in one request.
const chunkBytes = 256 << 10

// sendChunks passes a file to send in chunks that are numbered from 0, and stops at the first error. Only the last chunk can be short.
func sendChunks(file io.Reader, send func(number int, data []byte) error) (readErr, sendErr error) {
	chunk := make([]byte, chunkBytes)
	for number := 0; ; number++ {
		n, err := io.ReadFull(file, chunk)
		if n > 0 {
			if err := send(number, chunk[:n]); err != nil {
				return nil, err
			}
		}
		if errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF) {
			return nil, nil
		}
		if err != nil {
			return err, nil
		}
	}
}
