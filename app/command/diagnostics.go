package command

import (
	"fmt"
	"io"
	"net/http"

	"github.com/spf13/cobra"

	"holdfast/app/api"
)

// diagnosticsCommand builds "holdfast diagnostics", which prints a support report without personal data, even if the data folder cannot
// be opened.
func (e *environment) diagnosticsCommand() *cobra.Command {
	return &cobra.Command{
		Use: "diagnostics", Short: "Print how this device is doing without personal data, to read and then send to whoever helps",
		Args: noArgs,
		RunE: func(c *cobra.Command, _ []string) error {
			if !hasSite(e.data) {
				return e.noSiteError()
			}
			var found api.Diagnostics
			err := e.withClient(c.Context(), func(conn *client) error {
				return conn.call(c.Context(), http.MethodGet, "/diagnostics", nil, &found)
			})
			if err != nil { // diagnostics matter most when the folder cannot be opened
				found = api.Diagnose(e.Version, e.data, nil, err)
			}
			return e.print(found, func(w io.Writer) { fmt.Fprint(w, found.Text) })
		},
	}
}
