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

func (e *environment) devicesCommand() *cobra.Command {
	var out, in, change, name string
	var wish api.ShutOutWish
	var sites []string
	c := &cobra.Command{
		Use: "devices", Short: "Show the devices of the cluster, name one, say for which sites it is, shut one out, or let it in again", Args: noArgs,
		RunE: func(c *cobra.Command, _ []string) error {
			if out != "" && wish.Why == "" {
				return misuse{errors.New("--shut-out needs --why, so that others understand it later")}
			}
			if !slices.Contains([]string{identity.Left, identity.Compromised}, wish.As) {
				return misuse{fmt.Errorf("--as is left, also for a device that is only mislaid, or compromised, not %s", wish.As)}
			}
			if (change == "") != (name == "" && len(sites) == 0) || change != "" && out != "" {
				return misuse{
					errors.New("--device goes with --name, or with --sites: the site where the device stands, then those whose data it receives as well"),
				}
			}
			if name != "" && len(sites) > 0 {
				return misuse{errors.New("--name and --sites are two changes: say one after the other")}
			}
			if in != "" && (out != "" || change != "") {
				return misuse{errors.New("--let-in is a change of its own: say one after the other")}
			}
			return e.writing(c.Context(), func(to *client) error {
				if err := to.named(c.Context(), &out, &change); err != nil {
					return err
				}
				if in != "" {
					var err error
					if in, err = to.deviceID(c.Context(), in, true); err != nil {
						return err
					}
				}
				method, path, wished := http.MethodGet, "/sync/devices", any(nil)
				if name != "" {
					method, path, wished = http.MethodPut, "/sync/devices/"+url.PathEscape(change)+"/name", api.NameWish{Name: name}
				}
				if len(sites) > 0 {
					method, path, wished = http.MethodPut, "/sync/devices/"+url.PathEscape(change)+"/sites", api.SitesWish{Site: sites[0], Sites: sites[1:]}
				}
				if out != "" {
					method, path, wished = http.MethodPost, "/sync/devices/"+url.PathEscape(out)+"/shut-out", wish
				}
				if in != "" {
					method, path = http.MethodPost, "/sync/devices/"+url.PathEscape(in)+"/let-in"
				}
				var devices api.Devices
				if err := to.call(c.Context(), method, path, wished, &devices); err != nil {
					return err
				}
				zone, err := to.zone(c.Context())
				if err != nil {
					return err
				}
				return e.print(devices, func(w io.Writer) { printDevices(w, &devices, zone) })
			})
		},
	}
	c.Flags().StringVar(&out, "shut-out", "", "the name or id of a device to shut out of the cluster")
	c.Flags().StringVar(&in, "let-in", "", "the name or id of a device that was shut out and takes part again, as one that was mislaid")
	c.Flags().StringVar(&change, "device", "", "the name or id of a device to change with --name or --sites")
	c.Flags().StringVar(&name, "name", "", "what the device is called from now on")
	c.Flags().StringSliceVar(&sites, "sites", nil, "the codes of the sites that the device is for, the one where it stands first")
	c.Flags().StringVar(&wish.As, "as", "left", "left: its changes that are not agreed yet go to review; compromised: they are kept apart")
	c.Flags().StringVar(&wish.Why, "why", "", "why it is shut out")
	c.Flags().BoolVar(&wish.Wipe, "wipe", false, "remove its data the next time it reaches a node")
	return c
}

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
		case out != "" && d.ShutOut != "":
			out = d.ShutOut + ": " + out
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
			atMinute(&d.Enrolled, zone),
			out,
			d.Version,
		)
	}
	// The table only fails when the terminal does.
	_ = table.Flush()
}

// named puts the ids of devices in place of their names, where something is named.
func (c *client) named(ctx context.Context, devices ...*string) error {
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

// deviceID gives the id of the device that a name or an id means. Of several devices of one name, the one is meant that is shut out, or not, as out says.
// Faults: fault.NotFound, fault.Conflict.
func (c *client) deviceID(ctx context.Context, named string, out bool) (string, error) {
	const op = "command.device"
	if _, err := record.ParseDevice(named); err == nil {
		return named, nil
	}
	var all api.Devices
	if err := c.call(ctx, http.MethodGet, "/sync/devices", nil, &all); err != nil {
		return "", err
	}
	var meant, others []string
	alike := ""
	for i := range all.Devices {
		device := &all.Devices[i]
		switch {
		case !strings.EqualFold(device.Name, strings.TrimSpace(named)):
			if identity.Alike(device.Name, named) {
				alike = " Did you mean " + device.Name + "?"
			}
		case out == (device.Revoked != ""):
			meant = append(meant, device.ID)
		default:
			others = append(others, device.ID)
		}
	}
	switch found := append(meant, others...); {
	case len(found) == 0:
		return "", fault.Newf(fault.NotFound, op, "There is no device %q.%s holdfast devices shows their names and ids.", named, alike)
	case len(meant) == 1 || len(found) == 1:
		return found[0], nil
	}
	return "", fault.Newf(fault.Conflict, op, "Several devices are called %q. Give the id of the one that you mean; holdfast devices shows it.", named)
}
