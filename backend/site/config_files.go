package site

import (
	"context"

	"holdfast/backend/core/i18n"
)

// Configuration reads the versioned repository of configuration files and runbooks. Package configedit changes it.
type Configuration interface {
	// Published returns the configuration that is in effect.
	Published() PublishedConfig
	// File returns a file of a version, or of this device's draft if commit is empty.
	File(ctx context.Context, path, commit string) (ConfigFile, error)
	Diff(ctx context.Context, from, to string) ([]ConfigFileDiff, error)
	Runbooks(ctx context.Context) ([]Runbook, error)
}

// ConfigFile is one file with its text.
type ConfigFile struct {
	Path   string    `json:"path"`
	Text   string    `json:"text"`
	Commit string    `json:"commit"`
	Schema i18n.Text `json:"schema,omitzero" doc:"a description of what the file may contain"`
}

// ConfigDiffLine is one line of a diff.
type ConfigDiffLine struct {
	Op   string `json:"op" enum:" ,+,-"`
	Old  int    `json:"old,omitempty"`
	New  int    `json:"new,omitempty"`
	Text string `json:"text"`
}

// ConfigFileDiff is the diff of one file.
type ConfigFileDiff struct {
	Path   string           `json:"path"`
	Status string           `json:"status" enum:"added,removed,changed"`
	Lines  []ConfigDiffLine `json:"lines"`
}
