package command

import (
	"fmt"
	"net/http"

	"github.com/spf13/cobra"

	"holdfast/app/api"
	"holdfast/backend/core/i18n"
)

// diagnosticsCommand builds "holdfast diagnostics", which prints a support report without personal data, even if the data folder cannot
// be opened.
func (e *environment) diagnosticsCommand() *cobra.Command {
	return &cobra.Command{
		Use:   "diagnostics",
		Short: e.text(i18n.T("command.diagnosticsShort", "Print diagnostics without personal data, to review and send to support")),
		Args:  noArgs,
		RunE: func(c *cobra.Command, _ []string) error {
			if !hasSite(e.data) {
				return noSiteError(e.data)
			}
			var found api.Diagnostics
			err := e.withClient(c.Context(), func(conn *client) error {
				return conn.call(c.Context(), http.MethodGet, "/diagnostics", nil, &found)
			})
			if err != nil { // diagnostics matter most when the folder cannot be opened
				found = api.Diagnose(e.Version, e.data, nil, err)
			}
			return e.print(found, func(w printer) { fmt.Fprint(w, found.Text) })
		},
	}
}
