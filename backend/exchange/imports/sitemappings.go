package imports

import (
	"cmp"
	"context"
	"strings"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/config"
	"holdfast/backend/exchange"
	"holdfast/backend/site/configedit"
)

// SiteMappingResult says whether saving or removing one of the site's mappings was published.
type SiteMappingResult struct {
	Published bool `json:"published" doc:"false if the edit stays in this device's draft of the configuration, which has other edits or errors"`
}

// siteMapping returns the published mapping for tables with these headings, or the zero value.
func (im *Imports) siteMapping(headings []string) config.TableMapping {
	key := headingsKey(headings)
	for _, mapping := range im.config.Configuration().TableMappings {
		if headingsKey(mapping.Headings) == key {
			return mapping
		}
	}
	return config.TableMapping{}
}

// siteMappingFor returns the site's mapping for the table that s has with the answers about its file, or the zero value.
func (im *Imports) siteMappingFor(s *source, answers map[string]string) config.TableMapping {
	if len(im.config.Configuration().TableMappings) == 0 {
		return config.TableMapping{}
	}
	var reading exchange.TableMapping
	for _, about := range fileQuestions {
		reading.SetAnswer(about, answers[about])
	}
	headings, err := exchange.ReadHeadings(s.content, s.name, reading.Answers)
	if err != nil { // Reading the table reports it.
		return config.TableMapping{}
	}
	return im.siteMapping(headings)
}

// SaveForSite saves the mapping of an import's last dry run in the configuration, in place of any for the same headings. It fails with
// fault.Invalid while a question is open, because the next import would take its suggestion for an answer.
func (im *Imports) SaveForSite(ctx context.Context, id, name string) (SiteMappingResult, error) {
	const op = "imports.SaveForSite"
	planned, err := im.Import(id)
	switch name = strings.Join(strings.Fields(name), " "); {
	case err != nil:
		return SiteMappingResult{}, err
	case name == "":
		return SiteMappingResult{}, fault.New(fault.Invalid, op, i18n.T("imports.mappingUnnamed", "Enter a name for the mapping."))
	case planned.State != "planned" || planned.Table == nil || !planned.Table.Reusable:
		return SiteMappingResult{}, fault.New(fault.Invalid, op, i18n.T(
			"imports.mappingNotReusable", "Only the mapping of a checked table with a header row can be saved for the site.",
		))
	}
	mapping, err := parseMapping(planned.Mapping)
	if err := cmp.Or(requireAnswers(planned.Table), err); err != nil {
		return SiteMappingResult{}, err
	}
	mapping = forNextFile(mapping)
	written, err := writeMapping(&mapping)
	if err != nil {
		return SiteMappingResult{}, err
	}
	text, err := config.TableMapping{Label: name, Headings: planned.Columns, Text: string(written)}.Format()
	if err != nil {
		return SiteMappingResult{}, err
	}
	path := cmp.Or(im.siteMapping(planned.Columns).Path, config.TableMappingPath(checksum(headingsKey(planned.Columns))))
	isPublished, err := configedit.PublishFile(ctx, im.config.Draft, path, text, "Import mapping "+name)
	return SiteMappingResult{isPublished}, err
}

// RemoveFromSite removes the site's mapping for the headings of an import's table. It fails with fault.NotFound if there is none.
func (im *Imports) RemoveFromSite(ctx context.Context, id string) (SiteMappingResult, error) {
	planned, err := im.Import(id)
	if err != nil {
		return SiteMappingResult{}, err
	}
	saved := im.siteMapping(planned.Columns)
	if saved.Path == "" {
		return SiteMappingResult{}, fault.New(fault.NotFound, "imports.RemoveFromSite", i18n.T(
			"imports.noSiteMapping", "The site has no saved mapping for these headers, so there is none to remove.",
		))
	}
	isPublished, err := configedit.PublishFile(ctx, im.config.Draft, saved.Path, "", "Delete import mapping "+saved.Label)
	return SiteMappingResult{isPublished}, err
}

// blameSiteMapping names the site's mapping in an error that it has caused, because the user has not supplied it.
func blameSiteMapping(err error, saved config.TableMapping) error {
	if err == nil || saved.Path == "" {
		return err
	}
	return fault.Wrap(err, fault.Invalid, "imports.mapping", i18n.Join(" ", fault.MessageOf(err), i18n.T(
		"imports.siteMappingInvalid", "This concerns the site's mapping “{{.name}}”. Correct or delete {{.file}} in the configuration.",
		"name", saved.Label, "file", saved.Path,
	)))
}
