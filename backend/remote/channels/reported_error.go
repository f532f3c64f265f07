package channels

import (
	"encoding/json"
	"encoding/xml"
	"fmt"
	"io"
	"regexp"
	"strconv"
	"strings"
)

// The names of a response's fields, in lower case and without separators.
var (
	errorName = regexp.MustCompile(
		`^((validation)?err(ors?)?(code|id|no|number|msg|message|text|description)?|fault|exception|fehler|failed|failures?|rejected)$`,
	)
	errorCodeName = regexp.MustCompile(`^err(or)?(code|id|no|number)$`)
	successName   = regexp.MustCompile(`^(ok|(is)?success(ful)?|accepted)$`)
	statusName    = regexp.MustCompile(`^(stat(us|e)?|result|response|outcome)(code|text)?$|^(type|groupname)$`)
)

var (
	// noError matches what providers put into the field for an error when there is none.
	noError = regexp.MustCompile(`(?i)^(0*|20[0-2]|false|null|none|ok|no[ _]?errors?|success(ful)?|done|sent|queued|accepted)\.?$`)
	// failureWord matches a word that reports a failure, and negatedFailure a phrase in which it does not.
	failureWord = regexp.MustCompile(`(?i)\b(err(ors?)?\d*|fail(ed|ure)?|ko|nok|nack|not ok|fehler|fehlgeschlagen|rejected|refused|denied|` +
		`forbidden|blocked|unauthori[sz]ed|undeliver(ed|able)|invalid\w*|insufficient\w*)\b`)
	negatedFailure = regexp.MustCompile(`(?i)\b(no|0|without|ohne|keine?) (errors?|failed|failures?|rejected|fehler)\b`)
	// leadingCode matches the number before a gateway's sentence, as in "2: Authorization failed".
	leadingCode = regexp.MustCompile(`^\d+\W+`)
)

var nameSeparators = strings.NewReplacer("_", "", "-", "", " ", "")

// responseField is one value in a response, whatever its format. A sentence without a name counts as a status.
type responseField struct {
	name, value string
	isInError   bool // it is an error's field, or part of one
}

// reportedError returns the value by which a response plainly reports an error, or "". A false alarm would repeat a delivered page, so it
// reads neither a provider's own numeric codes nor the fields that may quote the message. sent is the message's text.
func reportedError(body, sent string) string {
	fields, hasZeroCode := responseFields(strings.TrimSpace(strings.TrimPrefix(body, "\ufeff")), sent), false
	for _, f := range fields {
		hasZeroCode = hasZeroCode || errorCodeName.MatchString(f.name) && f.value != "" && noError.MatchString(f.value)
	}
	for _, f := range fields {
		number, _ := strconv.Atoi(f.value)
		var isError bool
		switch {
		case f.isInError:
			isError = !noError.MatchString(f.value) && (!hasZeroCode || errorCodeName.MatchString(f.name))
		case successName.MatchString(f.name):
			isError = strings.EqualFold(f.value, "false") || f.value == "0" || number >= 400 && number < 1000
		case statusName.MatchString(f.name):
			words := negatedFailure.ReplaceAllString(strings.ReplaceAll(strings.ReplaceAll(f.value, sent, ""), "_", " "), "")
			isHTTPError := number >= 400 && number < 600 && (f.name == "status" || strings.HasSuffix(f.name, "code"))
			isError = strings.EqualFold(f.value, "false") || isHTTPError || failureWord.MatchString(words)
		}
		if isError {
			return f.value
		}
	}
	return ""
}

// child returns the field with a name inside f.
func (f responseField) child(name string) responseField {
	name = strings.ToLower(nameSeparators.Replace(name))
	if name == "code" && f.name == "" { // Further down, it may be that of a country or a network.
		name = "statuscode"
	}
	return responseField{name: name, isInError: f.isInError || errorName.MatchString(name)}
}

func (f responseField) with(value string) responseField {
	f.value = strings.TrimSpace(value)
	return f
}

// responseFields flattens a response in JSON, XML, HTML or plain text.
func responseFields(body, sent string) []responseField {
	if strings.HasPrefix(body, "<") {
		return markupFields(body, sent)
	}
	var decoded any
	decoder := json.NewDecoder(strings.NewReader(body))
	decoder.UseNumber()
	if !json.Valid([]byte(body)) || decoder.Decode(&decoded) != nil {
		return textFields(body, sent)
	}
	fields := appendJSONFields(nil, responseField{}, decoded)
	if len(fields) == 1 && (fields[0].name == "" || fields[0].name == "message" || fields[0].name == "msg") {
		return append(fields, textFields(fields[0].value, sent)...)
	}
	return fields
}

func appendJSONFields(fields []responseField, parent responseField, decoded any) []responseField {
	switch value := decoded.(type) {
	case nil:
	case object:
		for name, inner := range value {
			fields = appendJSONFields(fields, parent.child(name), inner)
		}
	case []any:
		for _, inner := range value {
			fields = appendJSONFields(fields, parent, inner)
		}
	default:
		fields = append(fields, parent.with(fmt.Sprint(value)))
	}
	return fields
}

// markupFields returns the attributes and texts of the elements, as far as they can be read. The root's own text and the headline of a web
// page are read as plain text.
func markupFields(body, sent string) (fields []responseField) {
	decoder := xml.NewDecoder(strings.NewReader(body))
	decoder.Strict, decoder.AutoClose = false, xml.HTMLAutoClose
	decoder.CharsetReader = func(_ string, input io.Reader) (io.Reader, error) { return input, nil } // All words of interest are ASCII.
	open := []responseField{{}}
	for {
		token, err := decoder.Token()
		if err != nil {
			return fields
		}
		current := open[len(open)-1]
		switch token := token.(type) {
		case xml.StartElement:
			element := current.child(token.Name.Local)
			open = append(open, element)
			for _, attribute := range token.Attr {
				if attribute.Name.Space == "" && attribute.Name.Local != "xmlns" {
					fields = append(fields, element.child(attribute.Name.Local).with(attribute.Value))
				}
			}
		case xml.EndElement:
			open = open[:max(1, len(open)-1)]
		case xml.CharData:
			fields = append(fields, current.with(string(token)))
			isHeadline := current.name == "title" || current.name == "h1" || current.name == "body"
			if len(open) == 2 || isHeadline && open[1].name == "html" {
				fields = append(fields, textFields(string(token), sent)...)
			}
		}
	}
}

// textFields returns the pairs in a text, such as "status=failed" or "ERR: 001", and the words with which it begins.
func textFields(text, sent string) (fields []responseField) {
	parts := strings.FieldsFunc(strings.TrimSpace(strings.ReplaceAll(text, sent, "")), func(r rune) bool { return r == '\n' || r == '&' })
	for i, part := range parts {
		part = leadingCode.ReplaceAllString(part, "")
		name, value := part, ""
		if at := strings.IndexAny(part, ":="); at >= 0 {
			name, value = part[:at], part[at+1:]
		}
		pair := responseField{}.child(name).with(value)
		isClear := pair.value != "" && noError.MatchString(pair.value)
		if fields = append(fields, pair); i == 0 && !isClear {
			fields = append(fields, responseField{name: "result"}.with(name))
		}
	}
	return fields
}
