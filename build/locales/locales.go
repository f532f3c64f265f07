// Package locales embeds the translations that the Go program needs. Each language has one folder, named by its language tag. The frontend
// bundles the folders' interface and terms files itself. README.md describes the files.
package locales

import "embed"

// Files holds the server messages, the terms and the formats of every language.
//
//go:embed */server */terms */*.json
var Files embed.FS
