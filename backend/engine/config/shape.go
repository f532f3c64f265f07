package config

// ShapeType is the type of a value in a configuration file.
type ShapeType string

// The shape types.
const (
	ShapeObject  ShapeType = "object"
	ShapeList    ShapeType = "list"
	ShapeMap     ShapeType = "map" // arbitrary names, each with an Item
	ShapeText    ShapeType = "text"
	ShapeInteger ShapeType = "integer"
	ShapeFlag    ShapeType = "flag"   // true or false
	ShapeChoice  ShapeType = "choice" // one of Choices
)

// Shape describes a value in a configuration file, for validation and for the editor. Means documents the value for readers of the
// schema; no screen shows it, so it is not translated.
type Shape struct {
	Type    ShapeType `json:"type"`
	Means   string    `json:"means,omitempty"`
	Fields  []Field   `json:"fields,omitempty"`
	Item    *Shape    `json:"item,omitempty"`
	Choices []string  `json:"choices,omitempty"`
}

// Field is one entry of an object.
type Field struct {
	Name     string `json:"name"`
	Required bool   `json:"required"`
	Shape    Shape  `json:"shape"`
}

// Object returns the shape of a mapping with a fixed set of fields. Here and in the other constructors, description documents the
// value.
func Object(description string, fields ...Field) Shape {
	return Shape{Type: ShapeObject, Means: description, Fields: fields}
}

// List returns the shape of a list of items.
func List(description string, item Shape) Shape {
	return Shape{Type: ShapeList, Means: description, Item: &item}
}

// MapOf returns the shape of a mapping from arbitrary names to items.
func MapOf(description string, item Shape) Shape {
	return Shape{Type: ShapeMap, Means: description, Item: &item}
}

// Text returns the shape of a string.
func Text(description string) Shape { return Shape{Type: ShapeText, Means: description} }

// Integer returns the shape of a whole number.
func Integer(description string) Shape { return Shape{Type: ShapeInteger, Means: description} }

// Flag returns the shape of a boolean.
func Flag(description string) Shape { return Shape{Type: ShapeFlag, Means: description} }

// OneOf returns the shape of a string that must be one of the choices.
func OneOf(description string, choices ...string) Shape {
	return Shape{Type: ShapeChoice, Means: description, Choices: choices}
}

// Required returns a field that an object must have.
func Required(name string, shape Shape) Field { return Field{name, true, shape} }

// Optional returns a field that an object may leave out.
func Optional(name string, shape Shape) Field { return Field{name, false, shape} }

// field returns the shape of an object's field, or false if it has no field with that name.
func (s *Shape) field(name string) (Shape, bool) {
	for _, f := range s.Fields {
		if f.Name == name {
			return f.Shape, true
		}
	}
	return Shape{}, false
}

// names returns the names of an object's fields, in order.
func (s *Shape) names() []string {
	names := make([]string, len(s.Fields))
	for i, f := range s.Fields {
		names[i] = f.Name
	}
	return names
}

// definesKeys reports whether the value, or its items, have a key that other entries may refer to.
func (s *Shape) definesKeys() bool {
	_, named := s.field("key")
	return named || s.Item != nil && s.Item.definesKeys()
}

// zeroValue returns the placeholder for an invalid list item, so that the following items keep their indexes.
func (s *Shape) zeroValue() any {
	switch s.Type {
	case ShapeObject, ShapeMap:
		return map[string]any{}
	case ShapeList:
		return []any{}
	case ShapeInteger:
		return 0
	case ShapeFlag:
		return false
	default:
		return ""
	}
}
