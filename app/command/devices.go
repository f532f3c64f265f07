package command

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"text/tabwriter"
	"time"

	"github.com/spf13/cobra"

	"holdfast/app/api"
	"holdfast/backend/core/fault"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
)

// devicesCommand builds "holdfast devices", which lists the cluster's devices, after renaming, reassigning, revoking or reinstating one
// if a flag says so.
func (e *environment) devicesCommand() *cobra.Command {
	var revoke, reinstate, change, name string
	var revocation api.RevokeDeviceRequest
	var sites []string
	c := &cobra.Command{
		Use: "devices", Short: "Show the devices of the cluster, name one, say for which sites it is, shut one out, or let it in again",
		Args: noArgs,
		RunE: func(c *cobra.Command, _ []string) error {
			if revoke != "" && revocation.Why == "" {
				return usageError{errors.New("--shut-out needs --why, so that others understand it later")}
			}
			if !slices.Contains([]string{identity.Left, identity.Compromised}, revocation.As) {
				return usageError{fmt.Errorf("--as is left, also for a device that is only mislaid, or compromised, not %s", revocation.As)}
			}
			if (change == "") != (name == "" && len(sites) == 0) || change != "" && revoke != "" {
				return usageError{
					errors.New(
						"--device goes with --name, or with --sites: the site where the device stands, then those whose data it receives as well",
					),
				}
			}
			if name != "" && len(sites) > 0 {
				return usageError{errors.New("--name and --sites are two changes: say one after the other")}
			}
			if reinstate != "" && (revoke != "" || change != "") {
				return usageError{errors.New("--let-in is a change of its own: say one after the other")}
			}
			return e.withWritingClient(c.Context(), func(conn *client) error {
				if err := conn.resolveDevices(c.Context(), &revoke, &change); err != nil {
					return err
				}
				if reinstate != "" {
					var err error
					if reinstate, err = conn.deviceID(c.Context(), reinstate, true); err != nil {
						return err
					}
				}
				method, path, body := http.MethodGet, "/sync/devices", any(nil)
				if name != "" {
					method, path, body = http.MethodPut, "/sync/devices/"+url.PathEscape(change)+"/name",
						api.RenameDeviceRequest{Name: name}
				}
				if len(sites) > 0 {
					method, path, body = http.MethodPut, "/sync/devices/"+url.PathEscape(change)+"/sites",
						api.DeviceSitesRequest{Site: sites[0], Sites: sites[1:]}
				}
				if revoke != "" {
					method, path, body = http.MethodPost, "/sync/devices/"+url.PathEscape(revoke)+"/shut-out", revocation
				}
				if reinstate != "" {
					method, path = http.MethodPost, "/sync/devices/"+url.PathEscape(reinstate)+"/let-in"
				}
				var devices api.Devices
				if err := conn.call(c.Context(), method, path, body, &devices); err != nil {
					return err
				}
				zone, err := conn.zone(c.Context())
				if err != nil {
					return err
				}
				return e.print(devices, func(w io.Writer) { printDevices(w, &devices, zone) })
			})
		},
	}
	c.Flags().StringVar(&revoke, "shut-out", "", "the name or id of a device to shut out of the cluster")
	c.Flags().StringVar(
		&reinstate, "let-in", "", "the name or id of a device that was shut out and takes part again, as one that was mislaid",
	)
	c.Flags().StringVar(&change, "device", "", "the name or id of a device to change with --name or --sites")
	c.Flags().StringVar(&name, "name", "", "what the device is called from now on")
	c.Flags().StringSliceVar(&sites, "sites", nil, "the codes of the sites that the device is for, the one where it stands first")
	c.Flags().StringVar(
		&revocation.As, "as", "left", "left: its changes that are not agreed yet go to review; compromised: they are kept apart",
	)
	c.Flags().StringVar(&revocation.Why, "why", "", "why it is shut out")
	c.Flags().BoolVar(&revocation.Wipe, "wipe", false, "remove its data the next time it reaches a node")
	return c
}

// printDevices prints a table of the devices with their role, person, sites, enrolment time, revocation and version.
func printDevices(w io.Writer, devices *api.Devices, zone *time.Location) {
	table := tabwriter.NewWriter(w, 0, 4, 2, ' ', 0)
	fmt.Fprintln(table, "ID\tNAME\tROLE\tPERSON\tSITES\tJOINED\tSHUT OUT\tVERSION")
	for _, d := range devices.Devices {
		person := ""
		if d.Person != nil {
			person = d.Person.Title
		}
		out := d.Revoked
		switch {
		case out != "" && d.RevokedAs != "":
			out = d.RevokedAs + ": " + out
		case out == "" && d.LeftBehind != "":
			out = "no, but generation " + d.LeftBehind + " began without it"
		}
		fmt.Fprintf(
			table,
			"%s\t%s\t%s\t%s\t%s\t%s\t%s\t%s\n",
			d.ID,
			d.Name,
			d.Role,
			person,
			strings.Join(append([]string{d.Site}, d.Sites...), ","),
			formatMinute(&d.Enrolled, zone),
			out,
			d.Version,
		)
	}
	// Flushing only fails if the terminal does.
	_ = table.Flush()
}

// resolveDevices replaces each non-empty device name with the device's id.
func (c *client) resolveDevices(ctx context.Context, devices ...*string) error {
	for _, device := range devices {
		if *device == "" {
			continue
		}
		id, err := c.deviceID(ctx, *device, false)
		if err != nil {
			return err
		}
		*device = id
	}
	return nil
}

// deviceID resolves a device name or id. If several devices share the name, it prefers the one whose revocation status equals revoked.
// It fails with fault.NotFound or fault.Conflict.
func (c *client) deviceID(ctx context.Context, nameOrID string, revoked bool) (string, error) {
	const op = "command.device"
	if _, err := record.ParseDevice(nameOrID); err == nil {
		return nameOrID, nil
	}
	var all api.Devices
	if err := c.call(ctx, http.MethodGet, "/sync/devices", nil, &all); err != nil {
		return "", err
	}
	var preferred, others []string
	hint := ""
	for i := range all.Devices {
		device := &all.Devices[i]
		switch {
		case !strings.EqualFold(device.Name, strings.TrimSpace(nameOrID)):
			if identity.SimilarNames(device.Name, nameOrID) {
				hint = " Did you mean " + device.Name + "?"
			}
		case revoked == (device.Revoked != ""):
			preferred = append(preferred, device.ID)
		default:
			others = append(others, device.ID)
		}
	}
	switch found := append(preferred, others...); {
	case len(found) == 0:
		return "", fault.Newf(fault.NotFound, op, "There is no device %q.%s holdfast devices shows their names and ids.", nameOrID, hint)
	case len(preferred) == 1 || len(found) == 1:
		return found[0], nil
	}
	return "", fault.Newf(
		fault.Conflict, op, "Several devices are called %q. Give the id of the one that you mean; holdfast devices shows it.", nameOrID,
	)
}
