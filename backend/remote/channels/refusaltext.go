package channels

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"net/http"
	"strings"
)

// messageKeys are the keys under which providers explain an error in JSON, the most specific first.
var messageKeys = []string{"message", "error_message", "error_description", "detail", "description", "error", "errors", "title"}

// refusalText returns what a person needs from the body of an error response. A web page, and a server error that explains nothing, give
// the name of the status. Any other unknown body is kept, because it may name the setting that is wrong.
func refusalText(status int, body []byte) string {
	var decoded any
	decoder := json.NewDecoder(bytes.NewReader(body))
	decoder.UseNumber()
	isJSON := json.Valid(body) && decoder.Decode(&decoded) == nil
	fallback := string(body)
	if isJSON && status >= http.StatusInternalServerError || isWebPage(body) {
		fallback = http.StatusText(status)
	}
	return cmp.Or(messageIn(decoded), fallback)
}

func isWebPage(body []byte) bool { return strings.HasPrefix(http.DetectContentType(body), "text/html") }

// messageIn returns the first explanation in a decoded JSON error, with the provider's code for it, or an empty string.
func messageIn(decoded any) string {
	switch value := decoded.(type) {
	case string:
		return value
	case []any:
		if len(value) > 0 {
			return messageIn(value[0])
		}
	case object:
		for _, key := range messageKeys {
			if message := messageIn(value[key]); message != "" {
				switch code := value["code"].(type) {
				case string, json.Number:
					return fmt.Sprintf("%s (%s)", message, code)
				}
				return message
			}
		}
	}
	return ""
}
