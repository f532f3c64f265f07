// Package finishing stores what a finished record or a closed month consists of, and reads other records as they stood then. A result
// holds ids and never a text, so erasures and restrictions apply to it without any code of their own. The package does no I/O.
package finishing

import (
	"math"
	"slices"

	"github.com/fxamacker/cbor/v2"

	"holdfast/backend/core/limit"
	"holdfast/backend/engine/record"
)

// partBytes is the size of the parts in which a result is stored. Each is an edit of its own.
const partBytes = limit.EditBytesMax / 8

// The keys of a part.
const (
	itemData   = "data"
	itemIsLast = "last"
	itemBatch  = "batch"
)

var decoder, _ = cbor.DecOptions{MaxArrayElements: math.MaxInt32}.DecMode() // the options are valid

// Split encodes a result as values that each fit into an edit. batch, which may be zero, tells them from those of another result.
func Split(result any, batch record.ID) (parts []record.Value, err error) {
	data, err := cbor.Marshal(result)
	for chunk := range slices.Chunk(data, partBytes) {
		part := map[string]record.Value{itemData: record.Bytes(chunk), itemIsLast: record.Flag((len(parts)+1)*partBytes >= len(data))}
		if batch != (record.ID{}) {
			part[itemBatch] = record.Ref(batch)
		}
		parts = append(parts, record.Named(part))
	}
	return parts, err
}

// Join decodes what Split has encoded. part returns the one at a position, or nil. It reports false if one is missing or malformed.
func Join(part func(position int) record.Value, result any) bool {
	var data []byte
	for position, isLast := 0, false; !isLast; position++ {
		content := part(position).AsNamed()
		if content == nil {
			return false
		}
		data, isLast = append(data, content[itemData].AsBytes()...), content[itemIsLast].AsFlag()
	}
	return decoder.Unmarshal(data, result) == nil
}
