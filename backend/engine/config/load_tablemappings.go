package config

// filesTableMapping are not in mappings/, where earlier releases would reject them as the mappings of incident logs.
const filesTableMapping = "imports/*.yaml"

// TableMapping is a mapping that the site has saved for the tables with certain headings.
type TableMapping struct {
	Path     string   `yaml:"-"`
	Label    string   `yaml:"label"`
	Headings []string `yaml:"headings"`
	Text     string   `yaml:"mapping"` // the importer parses it
}

// TableMappingPath returns the path of the file with a key.
func TableMappingPath(key string) string { return "imports/" + key + ".yaml" }

// Format returns the content of the mapping's file.
func (m TableMapping) Format() (string, error) {
	headings := make([]any, len(m.Headings))
	for i, heading := range m.Headings {
		headings[i] = heading
	}
	return Rewrite("", map[string]any{"label": m.Label, "headings": headings, "mapping": m.Text}, tableMappingShape())
}

func tableMappingShape() Shape {
	return Object("",
		Required("label", Text("the display name")),
		Required("headings", List("those of the tables that get the mapping, in any order", Text("a column's heading"))),
		Required("mapping", Text("the text of a mapping file")),
	)
}

func (l *Loader) loadTableMapping(file string) {
	var mapping TableMapping
	if d := l.Read(file, &mapping); d != nil {
		l.Collect(d)
		mapping.Path = file
		l.config.TableMappings = append(l.config.TableMappings, mapping)
	}
}
