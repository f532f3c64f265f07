package gateway

import (
	"cmp"
	"compress/gzip"
	"compress/zlib"
	"context"
	"encoding/json"
	"encoding/xml"
	"io"
	"net/http"
	"strings"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/exchange/inventory"
)

// ImportInventories imports inventories and returns one error, or nil, for each. fault.Invalid means that retrying will not help.
type ImportInventories func(ctx context.Context, all ...*inventory.Inventory) []error

const (
	// concurrentAgentsMax limits the inventories in memory. Further agents wait.
	concurrentAgentsMax = 4
	// agentIntervalHours is how long agents are told to wait between inventories.
	agentIntervalHours = "24"
)

// Agents returns the endpoint to which the GLPI, FusionInventory and OCS Inventory agents and scripts post inventories. It imports each
// through importAll, and responds once the inventory is on disk.
func Agents(importAll ImportInventories) http.Handler {
	slots := make(chan struct{}, concurrentAgentsMax)
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Method != http.MethodPost {
			http.Error(w, "Send inventories to this URL with POST.", http.StatusMethodNotAllowed)
			return
		}
		select {
		case slots <- struct{}{}:
			defer func() { <-slots }()
		case <-r.Context().Done():
			return
		}
		message, err := inventory.ReadMessage(r.Body)
		if err == nil && !message.IsContact {
			for _, reported := range message.Inventories {
				reported.ObservedAt = time.Time{} // the node's clock is more reliable than the computer's
			}
			err = cmp.Or(importAll(r.Context(), message.Inventories...)...)
		}
		// The GLPI Agent also begins in XML, and switches to JSON if the server answers in it.
		isGLPIAgent := r.Header.Get("GLPI-Agent-ID") != "" || strings.HasPrefix(r.UserAgent(), "GLPI-Agent")
		if message.IsXML && !(message.IsContact && isGLPIAgent) {
			replyInXML(w, message, err)
		} else {
			replyInJSON(w, err)
		}
	})
}

// agentStatus returns the HTTP status for the result of an agent's request.
func agentStatus(failure error) int {
	switch {
	case failure == nil:
		return http.StatusOK
	case fault.Is(failure, fault.Invalid):
		return http.StatusBadRequest
	}
	return http.StatusServiceUnavailable
}

// agentResponse is the response format of the GLPI agent.
type agentResponse struct {
	Status     string              `json:"status"`
	Message    string              `json:"message,omitempty"`
	Expiration string              `json:"expiration"` // hours until the agent should call again
	Tasks      map[string]struct{} `json:"tasks,omitempty"`
}

// replyInJSON answers in the protocol of the GLPI Agent.
func replyInJSON(w http.ResponseWriter, failure error) {
	response := agentResponse{Status: "ok", Expiration: agentIntervalHours, Tasks: map[string]struct{}{"inventory": {}}}
	if failure != nil {
		response = agentResponse{Status: "error", Expiration: "1", Message: fault.SentenceOf(failure)}
	}
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(agentStatus(failure))
	_ = json.NewEncoder(w).Encode(response) // an agent that has disconnected calls again
}

// agentReply is the response format of the OCS protocol, which FusionInventory shares. It has no options, so it starts no other task.
type agentReply struct {
	XMLName  xml.Name `xml:"REPLY"`
	Response string   `xml:"RESPONSE,omitempty"`
	Interval string   `xml:"PROLOG_FREQ,omitempty"`
	Error    string   `xml:"ERROR,omitempty"`
}

// replyInXML answers in the OCS protocol, compressed as the request was.
func replyInXML(w http.ResponseWriter, request inventory.Message, failure error) {
	reply := agentReply{Response: "NO_ACCOUNT_UPDATE"}
	if failure != nil {
		reply = agentReply{Error: fault.SentenceOf(failure)}
	} else if request.IsContact {
		reply = agentReply{Response: "SEND", Interval: agentIntervalHours}
	}
	var compressor io.WriteCloser
	switch request.Compression {
	case inventory.Zlib:
		compressor = zlib.NewWriter(w)
	case inventory.Gzip:
		compressor = gzip.NewWriter(w)
	}
	body, contentType := io.Writer(w), "application/xml"
	if compressor != nil {
		defer compressor.Close()
		body, contentType = compressor, "application/x-compress-"+request.Compression
	}
	w.Header().Set("Content-Type", contentType)
	w.WriteHeader(agentStatus(failure))
	encoded, _ := xml.Marshal(reply)                             // strings always encode
	_, _ = io.WriteString(body, xml.Header+string(encoded)+"\n") // an agent that has disconnected calls again
}
