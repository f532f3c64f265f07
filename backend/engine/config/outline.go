package config

import "strings"

// Outline returns a skeleton of the file, with every entry and the type of its value. Optional entries end with "(optional)".
func (s FileShape) Outline() string {
	if strings.HasSuffix(s.Pattern, ".md") && len(s.Shape.Fields) == 0 {
		return ""
	}
	lines := outlineFields(s.Shape, "")
	if strings.HasSuffix(s.Pattern, ".md") {
		lines = append(append([]string{"---"}, lines...), "---", "…")
	}
	return strings.Join(lines, "\n")
}

// outlineFields returns the outline lines of all fields of an object, and marks the optional ones.
func outlineFields(shape Shape, indent string) []string {
	var lines []string
	for _, field := range shape.Fields {
		optional := ""
		if !field.Required {
			optional = " (optional)"
		}
		lines = append(lines, outlineEntry(field.Name, field.Shape, indent, optional)...)
	}
	return lines
}

// outlineEntry returns the outline lines of one entry, including those of what is nested in it. optional is the suffix of its first
// line.
func outlineEntry(name string, shape Shape, indent, optional string) []string {
	head := indent + name + ":"
	switch shape.Type {
	case ShapeObject:
		return append([]string{head + optional}, outlineFields(shape, indent+"  ")...)
	case ShapeMap:
		return append([]string{head + optional}, outlineEntry("…", *shape.Item, indent+"  ", "")...)
	case ShapeList:
		if shape.Item.Type != ShapeObject {
			return []string{head + " [" + outlineValue(*shape.Item) + ", …]" + optional}
		}
		lines := outlineFields(*shape.Item, indent+"    ")
		if len(lines) > 0 {
			lines[0] = indent + "  - " + strings.TrimPrefix(lines[0], indent+"    ")
		}
		return append([]string{head + optional}, lines...)
	}
	return []string{head + " " + outlineValue(shape) + optional}
}

// outlineValue returns the placeholder for a value in an outline, such as its choices or "true | false".
func outlineValue(shape Shape) string {
	switch shape.Type {
	case ShapeChoice:
		return strings.Join(shape.Choices, " | ")
	case ShapeFlag:
		return "true | false"
	case ShapeInteger:
		return "0"
	case ShapeList:
		return "[" + outlineValue(*shape.Item) + ", …]"
	}
	return "…"
}
