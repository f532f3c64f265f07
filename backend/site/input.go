package site

import (
	"github.com/google/uuid"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/entryfile"
	"holdfast/backend/engine/record"
)

// ParseValue converts a JSON value to the field's type. Null becomes no value, as does the empty string for a type that is written as text.
// It fails with fault.Invalid if the value does not fit, such as a fraction for an integer or money field.
func (se *Services) ParseValue(definition record.Definition, input any) (record.Value, error) {
	refuse := func() (record.Value, error) {
		return nil, fault.New(
			fault.Invalid, "api.valueOf",
			i18n.T("api.invalidValue", "This value is not valid for “{{.field}}”.", "field", i18n.Term(definition.Label)),
		)
	}
	if input == nil {
		return nil, nil
	}
	switch definition.Type {
	case record.TypeInteger, record.TypeMoney:
		number, ok := input.(float64)
		if !ok || number != float64(int64(number)) {
			return refuse()
		}
		return record.Integer(int64(number)), nil
	case record.TypeFlag:
		flag, ok := input.(bool)
		if !ok {
			return refuse()
		}
		return record.Flag(flag), nil
	case record.TypeEntry:
		return parseEntry(definition, input)
	case record.TypeLink:
		return parseLink(definition, input)
	}
	text, ok := input.(string)
	if !ok {
		return refuse()
	}
	return se.parseTextValue(definition, text)
}

// parseTextValue converts a string to a field's value: a reference, an instant, or otherwise text. The empty string becomes no value.
func (se *Services) parseTextValue(definition record.Definition, text string) (record.Value, error) {
	if text == "" {
		return nil, nil
	}
	switch definition.Type {
	case record.TypeRef:
		id, err := ParseID(text)
		return record.Ref(id), err
	case record.TypeInstant:
		return se.parseInstant(definition, text)
	}
	return record.Text(text), nil
}

// parseEntry converts a JSON object to a structured value, such as a reply. It keeps strings, booleans, numbers (as integers) and the
// list of file ids, and ignores other members.
func parseEntry(definition record.Definition, input any) (record.Value, error) {
	parts, ok := input.(map[string]any)
	if !ok {
		return nil, fault.New(
			fault.Invalid, "api.valueOf",
			i18n.T("api.entryNeedsText", "An entry in “{{.field}}” needs a text.", "field", i18n.Term(definition.Label)),
		)
	}
	named := make(map[string]record.Value, len(parts))
	for name, part := range parts {
		switch part := part.(type) {
		case string:
			named[name] = record.Text(part)
		case float64:
			named[name] = record.Integer(int64(part))
		case bool:
			named[name] = record.Flag(part)
		case []any:
			if name == entryfile.ItemFiles {
				texts := make([]string, len(part))
				for i, item := range part {
					texts[i], _ = item.(string) // any other type becomes "" and is rejected as an invalid id
				}
				files, err := ParseFileList(texts)
				if err != nil {
					return nil, err
				}
				named[name] = entryfile.List(files)
			}
		}
	}
	return record.Named(named), nil
}

// ParseID parses a record id. It fails with fault.Invalid if text is not a UUID.
func ParseID(text string) (record.ID, error) {
	id, err := uuid.Parse(text)
	if err != nil {
		return record.ID{}, fault.New(
			fault.Invalid, "api.parseID", i18n.T("api.invalidID", "“{{.value}}” is not a valid record ID.", "value", text),
		)
	}
	return id, nil
}

// ParseOptionalID is like ParseID, but returns the zero id for "".
func ParseOptionalID(text string) (record.ID, error) {
	if text == "" {
		return record.ID{}, nil
	}
	return ParseID(text)
}

func ParseEditIDs(texts []string) ([]record.EditID, error) {
	ids := make([]record.EditID, 0, len(texts))
	for _, text := range texts {
		id, err := record.ParseEditID(text)
		if err != nil {
			return nil, err
		}
		ids = append(ids, id)
	}
	return ids, nil
}

// parseIDs parses record ids. The result is never nil.
func parseIDs(texts []string) (ids []record.ID, err error) {
	ids = make([]record.ID, len(texts))
	for i := 0; i < len(texts) && err == nil; i++ {
		ids[i], err = ParseID(texts[i])
	}
	return ids, err
}
