package command

import (
	"net/http"
	"net/url"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
)

// governanceFlags are the flags of the commands that print a governance document or save it as a file.
type governanceFlags struct {
	file, language string
	restricted     bool
}

// add registers the flags with a command.
func (f *governanceFlags) add(e *environment, c *cobra.Command) *cobra.Command {
	e.stringFlag(c, &f.file, "out", i18n.T("command.governanceOutFlag", "write a .pdf, .xlsx or .csv file"))
	e.stringFlag(c, &f.language, "language", i18n.T(
		"command.governanceLanguageFlag", "with --out: language of the file: {{.languages}} (default: your language; English for CSV)",
		"languages", languageChoices(),
	))
	e.boolFlag(c, &f.restricted, "restricted", i18n.T(
		"command.governanceRestrictedFlag", "with --out: include the restricted records of your teams",
	))
	return c
}

// run saves the document at an API path to the file that --out names, or else fetches it into view and prints it with write.
func (f *governanceFlags) run(e *environment, c *cobra.Command, path string, view any, write func(printer, *client)) error {
	format := strings.ToLower(strings.TrimPrefix(filepath.Ext(f.file), "."))
	if *f != (governanceFlags{}) && !slices.Contains([]string{"pdf", "xlsx", "csv"}, format) {
		return fault.New(fault.Invalid, "command."+c.Name(), i18n.T(
			"command.governanceNeedsFile", "Specify a file that ends in .pdf, .xlsx or .csv, such as --out {{.name}}.pdf.",
			"name", c.Name(),
		))
	}
	query := url.Values{}
	if f.language != "" {
		query.Set("language", f.language)
	} else if locale := e.locale(); !locale.IsZero() && format != "csv" {
		query.Set("language", locale.Tag())
	}
	return e.withClient(c.Context(), func(conn *client) error {
		if f.file != "" {
			query.Set("format", format)
			query.Set("restricted", strconv.FormatBool(f.restricted))
			return conn.download(c.Context(), path+"/file?"+query.Encode(), f.file, e.stderr())
		}
		if err := conn.call(c.Context(), http.MethodGet, path+"?"+query.Encode(), nil, view); err != nil {
			return err
		}
		return e.print(view, func(w printer) { write(w, conn) })
	})
}
