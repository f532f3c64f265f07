package task

// Planned is a task that a template brings along.
type Planned struct {
	Title       string `yaml:"title"`
	Description string `yaml:"description"`
	Team        string `yaml:"team"` // its name; "": that of the record
	Part        string `yaml:"part"`
	Compulsory  bool   `yaml:"compulsory"`
	File        string `yaml:"-"` // the configuration file that defines it
}
