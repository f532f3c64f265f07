package channel

import (
	"testing"

	"github.com/google/uuid"
)

func TestSameAddress(t *testing.T) {
	for written, want := range map[string]bool{
		"+44 (0)7700 900-123": true, "00447700900123": true, "07700 900123": true, "900123": false, "+497700900123": false, "": false,
	} {
		if SameAddress(written, "+447700900123") != want || SameAddress("+447700900123", written) != want {
			t.Errorf("%q: want %v", written, want)
		}
	}
}

func TestValidateRefusesUnusableSettings(t *testing.T) {
	const address, body = "https://sms.example/send", `{"to": "{{to}}", "text": "{{text}}"}`
	if err := (Config{Type: HTTPSMS, URL: address, Template: body}).Validate(); err != nil {
		t.Fatal(err)
	}
	for name, c := range map[string]Config{
		"placeholder in the host":      {Type: HTTPSMS, URL: "https://{{text}}.example/", Template: body},
		"password in the URL":          {Type: HTTPSMS, URL: "https://a:b@sms.example/", Template: body},
		"placeholder outside a string": {Type: HTTPSMS, URL: address, Template: `{"to": "{{to}}", "text": {{text}}}`},
		"unknown placeholder":          {Type: HTTPSMS, URL: address + "?{{title}}", Template: body},
		"no recipient":                 {Type: HTTPSMS, URL: address, Template: `{"text": "{{text}}"}`},
		"text in the header":           {Type: HTTPSMS, URL: address, Template: body, Header: "X-Text: {{text}}"},
		"not a serial port":            {Type: Modem, ModemDevice: uuid.New(), Port: "/dev/serial/by-id/../../null"},
		"invalid default recipient":    {Type: Ntfy, URL: address, To: "a/b"},
	} {
		if c.Validate() == nil {
			t.Error(name, "is accepted")
		}
	}
}
