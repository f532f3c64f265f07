package phone

import (
	"context"
	"testing"

	"holdfast/backend/core/fault"
	"holdfast/backend/engine/record"
)

// receivedBytes stands in for the files of a node, and counts the bytes of each upload.
type receivedBytes struct {
	Files
	counts map[record.ID]int64
}

func (receivedBytes) CheckDiskSpace(int64) error           { return nil }
func (r receivedBytes) UploadedBytes(item record.ID) int64 { return r.counts[item] }

func (r receivedBytes) AppendUpload(_ context.Context, item record.ID, _ int64, chunk []byte) (int64, error) {
	r.counts[item] += int64(len(chunk))
	return r.counts[item], nil
}

func TestAnUploadTakesEachChunkOnceAndBelongsToOnePerson(t *testing.T) {
	files, action := receivedBytes{counts: map[record.ID]int64{}}, record.ID{9}.String()
	ana, ben := Uploads{files, record.ID{1}}, Uploads{files, record.ID{2}}
	for i, step := range []struct {
		by           Uploads
		offset, want int64
	}{{ana, 0, 3}, {ana, 0, 3}, {ben, 3, 0}, {ana, 3, 6}} {
		got, err := UploadChunk(t.Context(), step.by, action, &PhoneUploadInputBody{Size: 7, Offset: step.offset, Data: []byte("abc")})
		if err != nil || got.Received != step.want {
			t.Errorf("after chunk %d, %d bytes are received, want %d: %v", i, got.Received, step.want, err)
		}
	}
	if _, err := ana.ReceivePhotos(t.Context(), []PhonePhoto{{action, PhoneFile{Size: 7}}}); !fault.Is(err, CodeUploadIncomplete) {
		t.Errorf("a photo without its last byte gives %v", err)
	}
}
