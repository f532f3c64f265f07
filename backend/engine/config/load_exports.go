package config

// fileExports holds the ExportPolicy.
const fileExports = "access/exports.yaml"

// ExportPolicy says whether exporting needs a permission.
type ExportPolicy struct {
	RequirePermission bool `yaml:"require_permission"`
}

// defaultExportPolicy applies unless the file says otherwise, as on a site from before those permissions were checked.
var defaultExportPolicy = ExportPolicy{RequirePermission: true}

// exportsShape describes the file with the export policy.
func exportsShape() Shape {
	return Object("", Optional(
		"require_permission", Flag("exports, the search for personal data and audit packs need their permissions; default: true"),
	))
}

// loadExports loads the export policy and reports the file's problems.
func (l *Loader) loadExports(file string) {
	if d := l.Read(file, &l.config.Exports); d != nil {
		l.Collect(d)
	}
}
