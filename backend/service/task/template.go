package task

// Planned is a task that is created from a record template.
type Planned struct {
	Title       string `yaml:"title"`
	Description string `yaml:"description"`
	Team        string `yaml:"team"` // the team's name; empty means the parent record's team
	Part        string `yaml:"part"`
	Compulsory  bool   `yaml:"compulsory"`
	File        string `yaml:"-"` // the configuration file that defines it
}
