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
	"holdfast/backend/core/i18n"
	"holdfast/backend/exchange/inventory"
)

// ImportInventories imports inventories and returns one error, or nil, for each. fault.Invalid means that retrying will not help.
type ImportInventories func(ctx context.Context, all ...*inventory.Inventory) []error

// concurrentAgentsMax limits the inventories in memory. Further agents wait.
const concurrentAgentsMax = 4

// agentResponse is the response format of the GLPI agent.
type agentResponse struct {
	Status     string              `json:"status"`
	Message    string              `json:"message,omitempty"`
	Expiration string              `json:"expiration"` // hours until the agent should call again
	Tasks      map[string]struct{} `json:"tasks,omitempty"`
}

// Agents returns the endpoint to which the GLPI agent and scripts post inventories. It imports each through importAll, and responds once
// the inventory is on disk.
func Agents(importAll ImportInventories) http.Handler {
	slots := make(chan struct{}, concurrentAgentsMax)
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Method != http.MethodPost {
			http.Error(w, "Send GLPI Agent inventories to this URL with POST.", http.StatusMethodNotAllowed)
			return
		}
		select {
		case slots <- struct{}{}:
			defer func() { <-slots }()
		case <-r.Context().Done():
			return
		}
		status, response := http.StatusOK, agentResponse{Status: "ok", Expiration: "24", Tasks: map[string]struct{}{"inventory": {}}}
		if err := handleAgentRequest(r, importAll); err != nil {
			status, response = http.StatusServiceUnavailable,
				agentResponse{Status: "error", Expiration: "1", Message: fault.SentenceOf(err)}
			if fault.Is(err, fault.Invalid) {
				status = http.StatusBadRequest
			}
		}
		w.Header().Set("Content-Type", "application/json")
		w.WriteHeader(status)
		_ = json.NewEncoder(w).Encode(response) // an agent that has disconnected calls again
	})
}

// handleAgentRequest reads an agent's request and imports its inventory. A contact request succeeds without importing anything.
func handleAgentRequest(r *http.Request, importAll ImportInventories) error {
	raw, err := readDecompressedBody(r)
	if err != nil {
		return fault.Wrap(
			err, fault.Invalid, "gateway.Agents",
			i18n.T("gateway.inventoryIncomplete", "The inventory was not received completely. Send it again."),
		)
	}
	if isContactRequest(raw) {
		return nil
	}
	parsed, err := imports.ReadInventory(bytes.NewReader(raw))
	if err != nil {
		return err
	}
	return importAll(r.Context(), parsed)[0]
}

// readDecompressedBody returns an agent's request body, decompressed if its content type or encoding names zlib or gzip. It stops one
// byte beyond inventory.BytesMax, so that an oversized inventory can be recognised.
func readDecompressedBody(r *http.Request) (raw []byte, err error) {
	body := r.Body
	switch compression := r.Header.Get("Content-Type") + r.Header.Get("Content-Encoding"); {
	case strings.Contains(compression, "zlib"):
		body, err = zlib.NewReader(body)
	case strings.Contains(compression, "gzip"):
		body, err = gzip.NewReader(body)
	}
	if err != nil {
		return nil, err
	}
	return io.ReadAll(io.LimitReader(body, inventory.BytesMax+1))
}

// isContactRequest recognises the request with which an agent asks for its tasks. The agent uses XML until it learns that the server
// understands JSON.
func isContactRequest(raw []byte) bool {
	var call struct {
		Action string `json:"action"`
	}
	if json.Unmarshal(raw, &call) == nil {
		return call.Action == "contact"
	}
	return bytes.Contains(raw, []byte("<QUERY>PROLOG</QUERY>"))
}
