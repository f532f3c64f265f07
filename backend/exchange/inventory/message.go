package inventory

import (
	"bufio"
	"compress/gzip"
	"compress/zlib"
	"errors"
	"io"
	"strings"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
)

// BytesMax bounds a message after decompression. An inventory with 5,000 programs has 2 MB.
const BytesMax = 16 << 20

// ErrMalformed is the cause of the error for a document that begins like an agent's message but cannot be parsed.
var ErrMalformed = errors.New("malformed inventory")

// The compressions that agents use.
const (
	Zlib = "zlib"
	Gzip = "gzip"
)

// Message is what an agent sends or writes to a file.
type Message struct {
	Compression string // "" if there is none
	IsXML       bool
	IsContact   bool         // the agent only asks for its tasks
	Inventories []*Inventory // one for each device
}

// Read returns the inventories in an agent's file. It fails with fault.Invalid if there are none.
func Read(from io.Reader) ([]*Inventory, error) {
	message, err := ReadMessage(from)
	if err == nil && message.IsContact {
		return nil, notInventory()
	}
	return message.Inventories, err
}

// ReadMessage parses an agent's message in JSON or XML, compressed or not. It fails with fault.Invalid for anything else, and then still
// returns what it knows of the format.
func ReadMessage(from io.Reader) (message Message, err error) {
	const op = "inventory.Read"
	var raw []byte
	if raw, message.Compression, err = decompress(from); err != nil {
		if resemblesInventory(raw) {
			err = errors.Join(ErrMalformed, err)
		}
		return message, fault.Wrap(
			err, fault.Invalid, op, i18n.T("inventory.incomplete", "The inventory is incomplete or damaged. Run the agent again."),
		)
	}
	if len(raw) > BytesMax {
		return message, fault.New(fault.Invalid, op, i18n.T(
			"inventory.tooLarge", "The inventory is larger than 16 MB. Configure the agent to leave out categories that you do not need.",
		))
	}
	var root element
	if root, message.IsXML, err = parseDocument(raw); err != nil {
		return message, syntaxError(raw, err)
	}
	action, content := strings.ToLower(root.text("action", "query")), root.child("content")
	switch {
	case action == "contact" || action == "prolog":
		message.IsContact = true
	case content == nil || root.text("deviceid") == "":
		return message, notInventory()
	case content.child("device") != nil:
		for _, device := range content.all("device") {
			message.Inventories = append(message.Inventories, readNetworkDevice(device, ""))
		}
	case content.child("network_device") != nil || strings.HasPrefix(action, "net") || strings.HasPrefix(action, "snmp"):
		message.Inventories = []*Inventory{readNetworkDevice(content, root.text("itemtype"))}
	default:
		message.Inventories = []*Inventory{readComputer(root, content)}
	}
	return message, nil
}

func notInventory() error {
	return fault.New(fault.Invalid, "inventory.Read", i18n.T(
		"inventory.unknownFormat",
		"This is not an inventory of the GLPI, FusionInventory or OCS Inventory agent. Use the JSON or XML file that the agent writes.",
	))
}

// resemblesInventory reports whether a document begins like an agent's message.
func resemblesInventory(raw []byte) bool {
	start := strings.Join(strings.Fields(string(raw[:min(len(raw), 300)])), "")
	return strings.Contains(start, "<REQUEST>") || strings.Contains(start, `"content":{`) || strings.Contains(start, `"deviceid":`)
}

// syntaxError explains why a document cannot be parsed, if it resembles an inventory at all.
func syntaxError(raw []byte, cause error) error {
	if !resemblesInventory(raw) {
		return notInventory()
	}
	if fault.Is(cause, fault.Invalid) {
		return fault.Wrap(ErrMalformed, fault.Invalid, "inventory.Read", fault.MessageOf(cause))
	}
	return fault.Wrap(ErrMalformed, fault.Invalid, "inventory.Read", i18n.T(
		"inventory.malformed", "The agent's inventory cannot be read ({{.detail}}). Run the agent again.", "detail", Clean(cause.Error()),
	))
}

// decompress reads up to one byte beyond BytesMax. It recognises the compression by the content, because files do not declare it and
// the OCS agent calls both kinds application/x-compress.
func decompress(from io.Reader) (raw []byte, compression string, err error) {
	buffered := bufio.NewReader(io.LimitReader(from, BytesMax+1))
	from = buffered
	switch start, _ := buffered.Peek(2); {
	case string(start) == "\x1f\x8b":
		compression = Gzip
		from, err = gzip.NewReader(buffered)
	case len(start) == 2 && start[0] == 0x78 && (0x7800+int(start[1]))%31 == 0:
		compression = Zlib
		from, err = zlib.NewReader(buffered)
	}
	if err == nil {
		raw, err = io.ReadAll(io.LimitReader(from, BytesMax+1))
	}
	return raw, compression, err
}
