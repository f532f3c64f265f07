package web

import (
	"bytes"
	"encoding/json"
	"testing"
)

type testChunk struct {
	Data []byte `json:"data"`
}

func (c *testChunk) SetData(data []byte) { c.Data = data }

func FuzzAChunkIsDecodedAsEncodingJSONDecodesIt(f *testing.F) {
	for _, body := range []string{
		`{"data":"aGk="}`, `{"data":""}`, `{"data":"}`, `{ "data": "aGk=" }`, `{"data":"\/\/8="}`, "{\"data\":\"aG\nk=\"}",
		`{"data":"aGk"}`,
		`{"data":"aGk=","data":"aG8="}`,
	} {
		f.Add([]byte(body))
	}
	f.Fuzz(func(t *testing.T, body []byte) {
		var got, want testChunk
		err, wantErr := unmarshalBody(body, &got), json.Unmarshal(body, &want)
		if (err == nil) != (wantErr == nil) || !bytes.Equal(got.Data, want.Data) {
			t.Fatalf("%q gives %q and %v, want %q and %v", body, got.Data, err, want.Data, wantErr)
		}
	})
}
