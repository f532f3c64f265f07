package web

import (
	"io"
	"testing"
)

func TestAClientThatHasGoneIsNoMarshallingError(t *testing.T) {
	marshal := humaConfig("", "").Formats["json"].Marshal
	client, response := io.Pipe()
	_ = client.Close()
	if err := marshal(response, "text"); err != nil {
		t.Errorf("huma would send a second status because of: %v", err)
	}
	if marshal(io.Discard, func() {}) == nil {
		t.Error("a value without a JSON form is accepted")
	}
}
