package gateway

import (
	"bytes"
	"compress/gzip"
	"compress/zlib"
	"context"
	"encoding/json"
	"io"
	"net/http"
	"strings"

	"holdfast/app/imports"
	"holdfast/backend/core/fault"
	"holdfast/backend/exchange/inventory"
)

// TakeInventories brings inventories in, and gives for each why it was not taken, or nil. fault.Invalid is for good.
type TakeInventories func(ctx context.Context, all ...*inventory.Inventory) []error

// agentsAtOnce bounds the inventories in memory; further agents wait.
const agentsAtOnce = 4

// agentAnswer is what GLPI's agent understands.
type agentAnswer struct {
	Status     string              `json:"status"`
	Message    string              `json:"message,omitempty"`
	Expiration string              `json:"expiration"` // hours until it is to call again
	Tasks      map[string]struct{} `json:"tasks,omitempty"`
}

// Agents is the door for GLPI's agent, and for scripts that post what it wrote. It answers once the inventory is on the disk.
func Agents(take TakeInventories) http.Handler {
	turns := make(chan struct{}, agentsAtOnce)
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Method != http.MethodPost {
			http.Error(w, "Post an inventory of GLPI's agent to this address.", http.StatusMethodNotAllowed)
			return
		}
		select {
		case turns <- struct{}{}:
			defer func() { <-turns }()
		case <-r.Context().Done():
			return
		}
		status, answer := http.StatusOK, agentAnswer{Status: "ok", Expiration: "24", Tasks: map[string]struct{}{"inventory": {}}}
		if err := hear(r, take); err != nil {
			status, answer = http.StatusServiceUnavailable, agentAnswer{Status: "error", Expiration: "1", Message: fault.SentenceOf(err)}
			if fault.Is(err, fault.Invalid) {
				status = http.StatusBadRequest
			}
		}
		w.Header().Set("Content-Type", "application/json")
		w.WriteHeader(status)
		_ = json.NewEncoder(w).Encode(answer) // an agent that is gone calls again
	})
}

func hear(r *http.Request, take TakeInventories) error {
	raw, err := unpacked(r)
	if err != nil {
		return fault.Wrap(err, fault.Invalid, "gateway.Agents", "The inventory did not arrive whole. Send it again.")
	}
	if isGreeting(raw) {
		return nil
	}
	told, err := imports.ReadInventory(bytes.NewReader(raw))
	if err != nil {
		return err
	}
	return take(r.Context(), told)[0]
}

// unpacked reads a request up to a byte more than an inventory may have. The agent names its packing as the type of the content.
func unpacked(r *http.Request) (raw []byte, err error) {
	body := r.Body
	switch packing := r.Header.Get("Content-Type") + r.Header.Get("Content-Encoding"); {
	case strings.Contains(packing, "zlib"):
		body, err = zlib.NewReader(body)
	case strings.Contains(packing, "gzip"):
		body, err = gzip.NewReader(body)
	}
	if err != nil {
		return nil, err
	}
	return io.ReadAll(io.LimitReader(body, inventory.BytesMax+1))
}

// isGreeting tells the call with which an agent asks what it is to do: in XML until it knows that JSON is understood.
func isGreeting(raw []byte) bool {
	var call struct {
		Action string `json:"action"`
	}
	if json.Unmarshal(raw, &call) == nil {
		return call.Action == "contact"
	}
	return bytes.Contains(raw, []byte("<QUERY>PROLOG</QUERY>"))
}
