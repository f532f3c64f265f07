package web

import (
	"bytes"
	"encoding/base64"
	"encoding/json"
)

// ChunkBody is a request body whose only member is "data", a part of a file in base64.
type ChunkBody interface {
	SetData(data []byte)
}

// unmarshalBody decodes a JSON request body. It decodes the usual form of a ChunkBody directly, because encoding/json scans the text twice
// first, which takes most of a large upload's time.
func unmarshalBody(body []byte, into any) error {
	if chunk, isChunk := into.(ChunkBody); isChunk {
		if data, ok := decodeCompactChunk(body); ok {
			chunk.SetData(data)
			return nil
		}
	}
	return json.Unmarshal(body, into)
}

// decodeCompactChunk returns the content of {"data":"…"}. It returns false for any other text, including white space and escapes.
func decodeCompactChunk(body []byte) ([]byte, bool) {
	text, starts := bytes.CutPrefix(body, []byte(`{"data":"`))
	text, ends := bytes.CutSuffix(text, []byte(`"}`))
	if !starts || !ends {
		return nil, false
	}
	data, err := base64.StdEncoding.AppendDecode(nil, text)
	// The decoder skips line breaks, which JSON forbids.
	return data, err == nil && base64.StdEncoding.EncodedLen(len(data)) == len(text)
}
