package inventory

import (
	"bytes"
	"encoding/json"
	"encoding/xml"
	"errors"
	"io"
	"strconv"
	"strings"

	"holdfast/backend/format/budget"
	"holdfast/backend/format/charset"
)

// element is a JSON object or an XML element, with lower-case keys. Agents disagree on whether a value is a number or a string, and on
// whether a single entry is a list, so its methods accept either. Given several keys, they use the first that has a value.
type element map[string]any

// entries returns the values under a key.
func (e element) entries(key string) []any {
	if list, isList := e[key].([]any); isList || e[key] == nil {
		return list
	}
	return []any{e[key]}
}

// all returns the elements at a path of keys.
func (e element) all(path ...string) (found []element) {
	for _, entry := range e.entries(path[0]) {
		if child, isElement := entry.(map[string]any); isElement && len(path) == 1 {
			found = append(found, child)
		} else if isElement {
			found = append(found, element(child).all(path[1:]...)...)
		}
	}
	return found
}

// child returns the first element under the keys, or nil.
func (e element) child(keys ...string) element {
	for _, key := range keys {
		if found := e.all(key); len(found) > 0 {
			return found[0]
		}
	}
	return nil
}

// texts returns the non-empty scalar values under a key.
func (e element) texts(key string) (texts []string) {
	for _, entry := range e.entries(key) {
		text := ""
		switch value := entry.(type) {
		case string:
			text = value
		case json.Number:
			text = value.String()
		case bool:
			text = strconv.FormatBool(value)
		}
		if text = Clean(text); text != "" {
			texts = append(texts, text)
		}
	}
	return texts
}

// text returns the first scalar value under the keys, or "".
func (e element) text(keys ...string) string {
	for _, key := range keys {
		if texts := e.texts(key); len(texts) > 0 {
			return texts[0]
		}
	}
	return ""
}

// number returns the whole number with which a value begins, such as 1333 for "1333 MHz", or 0 if there is no plausible one.
func (e element) number(keys ...string) int64 {
	text := e.text(keys...)
	digits := text[:len(text)-len(strings.TrimLeft(text, "0123456789"))]
	if number, err := strconv.ParseInt(digits, 10, 48); err == nil {
		return number
	}
	return 0
}

// flag reports whether a value means yes.
func (e element) flag(keys ...string) bool {
	text := strings.ToLower(e.text(keys...))
	return text == "1" || text == "true" || text == "yes"
}

// parseDocument parses JSON or XML. PowerShell writes UTF-16, and agents copy Windows-1252 from the registry into UTF-8.
func parseDocument(raw []byte) (root element, isXML bool, err error) {
	text, _ := charset.Decode(raw, charset.Declared(raw[:min(len(raw), 100)]))
	raw = []byte(text)
	count := func(sign string) int { return bytes.Count(raw, []byte(sign)) }
	if err := budget.CheckElements(max(count("<"), count(`="`)+count("='"), count("{")+count("[")+count(","))); err != nil {
		return nil, false, err
	}
	if raw = bytes.TrimSpace(raw); bytes.HasPrefix(raw, []byte("<")) {
		root, err = parseXML(raw)
		return root, true, err
	}
	decoder := json.NewDecoder(bytes.NewReader(raw))
	decoder.UseNumber()
	if err = decoder.Decode(&root); err == nil && decoder.InputOffset() < int64(len(raw)) {
		err = errors.New("text follows the JSON document")
	}
	return root, false, err
}

// depthMax bounds the nesting of XML. Inventories have eight levels.
const depthMax = 32

// parseXML returns the content of the element REQUEST. It tolerates the control characters that agents copy from the registry.
func parseXML(raw []byte) (element, error) {
	decoder := xml.NewDecoder(bytes.NewReader(bytes.Map(func(r rune) rune {
		if r < ' ' && r != '\n' || r == 0xfffe || r == 0xffff {
			return ' '
		}
		return r
	}, raw)))
	decoder.CharsetReader = func(_ string, converted io.Reader) (io.Reader, error) { return converted, nil }
	content, err := readContent(decoder, 0)
	document, _ := content.(map[string]any)
	return element(document).child("request"), err
}

// readContent reads up to the end of the current XML element, and returns its children or, if it has none, its text.
func readContent(decoder *xml.Decoder, depth int) (any, error) {
	if depth > depthMax {
		return nil, errors.New("the XML is nested too deeply")
	}
	var children map[string]any
	var text []byte
	for {
		token, err := decoder.Token()
		if depth == 0 && errors.Is(err, io.EOF) {
			return children, nil
		}
		if err != nil {
			return nil, err
		}
		switch token := token.(type) {
		case xml.CharData:
			text = append(text, token...)
		case xml.StartElement:
			child, err := readContent(decoder, depth+1)
			if err != nil {
				return nil, err
			}
			if children == nil {
				children = map[string]any{}
			}
			key := strings.ToLower(token.Name.Local)
			children[key] = append(element(children).entries(key), child)
		case xml.EndElement:
			if children != nil {
				return children, nil
			}
			return string(text), nil
		}
	}
}
