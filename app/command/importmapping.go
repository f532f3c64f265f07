package command

import (
	"context"
	"net/http"
	"os"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/exchange/imports"
)

// saveMapping writes a mapping to the file at path, unless that is empty.
func saveMapping(path, mapping string) error {
	if path == "" {
		return nil
	}
	if err := os.WriteFile(path, []byte(mapping), 0o666); err != nil {
		return fault.Wrap(err, fault.Invalid, "command.import", i18n.T(
			"command.mappingUnwritable", "The mapping file cannot be written. Check its folder and your permissions.",
		))
	}
	return nil
}

// changeSiteMapping saves or removes the site's mapping for an import's table, if a flag asks for it.
func (e *environment) changeSiteMapping(ctx context.Context, conn *client, id string, flags importFlags) error {
	var result imports.SiteMappingResult
	var err error
	var done i18n.Text
	switch {
	case flags.siteName != "":
		err = conn.call(ctx, http.MethodPost, "/imports/"+id+"/save-mapping", map[string]string{"name": flags.siteName}, &result)
		done = i18n.T("command.siteMappingSaved", "Saved the mapping “{{.name}}” for the site.", "name", flags.siteName)
	case flags.removesFromSite:
		err = conn.call(ctx, http.MethodPost, "/imports/"+id+"/remove-mapping", nil, &result)
		done = i18n.T("command.siteMappingRemoved", "Removed the site's mapping for these headers.")
	default:
		return nil
	}
	if err != nil {
		return err
	}
	if !result.Published {
		done = i18n.T("command.siteMappingDrafted", "The site's mapping is changed only in the draft. Publish the configuration to apply it.")
	}
	e.stderr().println(done)
	return nil
}

// printSavedMapping says which saved mapping a table, which may be nil, has got.
func printSavedMapping(w printer, table *imports.ImportTable) {
	switch {
	case table == nil || table.Saved == nil:
	case table.Saved.State != imports.SavedUsed && table.Saved.Name != "":
		w.println(i18n.T("command.siteMappingUnused", "The site's mapping “{{.name}}” is not used.", "name", table.Saved.Name))
	case table.Saved.Name != "":
		w.println(i18n.T(
			"command.siteMappingUsed", "The site's mapping “{{.name}}” is used. To decline it, add --ignore-saved.", "name", table.Saved.Name,
		))
	case table.Saved.State == imports.SavedUsed:
		w.println(i18n.T(
			"command.deviceMappingUsed",
			"The mapping of this device's last import with these headers is used. To decline it, add --ignore-saved.",
		))
	}
}
