package command

import (
	"context"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"holdfast/app/api"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/site"
	"holdfast/backend/site/operations"
	"holdfast/sync/enrol"
	"holdfast/sync/release"
)

// devicesCommand builds "holdfast devices", which lists the cluster's devices. If a flag says so, it first renames, reassigns, revokes or
// reinstates one, or sets whether it may admit spare laptops.
func (e *environment) devicesCommand() *cobra.Command {
	var revoke, reinstate, change, name string
	var revocation operations.RevokeDeviceRequest
	var sites []string
	var mayAdmit, dryRun bool
	c := &cobra.Command{
		Use: "devices", Short: e.text(i18n.T("command.devicesShort", "List, rename, revoke or reinstate devices, or assign them to sites")),
		Args: noArgs,
		RunE: func(c *cobra.Command, _ []string) error {
			if dryRun && (revoke == "" || revocation.As != identity.Compromised) {
				return usageError{i18n.T("command.revokeDryRunUsage", "Use --dry-run with --shut-out, and without --as left.")}
			}
			if revoke != "" && revocation.Why == "" && !dryRun {
				return usageError{i18n.T("command.revokeNeedsReason", "--shut-out requires a reason. Add --why.")}
			}
			if !slices.Contains([]string{identity.Left, identity.Compromised}, revocation.As) {
				return usageError{
					i18n.T(
						"command.invalidRevocation", "--as must be compromised (lost or stolen) or left (replaced), not “{{.value}}”.",
						"value", revocation.As,
					),
				}
			}
			authorises := c.Flags().Changed("may-admit")
			if authorises && (change == "" || name != "" || len(sites) > 0) {
				return usageError{i18n.T("command.mayAdmitUsage", "Use --may-admit with --device, and without --name or --sites.")}
			}
			if (change == "") != (name == "" && len(sites) == 0 && !authorises) || change != "" && revoke != "" {
				return usageError{
					i18n.T(
						"command.deviceFlagUsage",
						"Use --device with either --name or --sites. --sites lists the device's own site first, then the other sites whose data it receives.",
					),
				}
			}
			if name != "" && len(sites) > 0 {
				return usageError{i18n.T("command.nameWithSites", "--name and --sites cannot be combined. Run the command once for each.")}
			}
			if reinstate != "" && (revoke != "" || change != "") {
				return usageError{
					i18n.T(
						"command.reinstateAlone", "--let-in cannot be combined with --shut-out or --device. Run the command once for each.",
					),
				}
			}
			return e.withWritingClient(c.Context(), func(conn *client) error {
				if err := conn.resolveDevices(c.Context(), &revoke, &change); err != nil {
					return err
				}
				if dryRun {
					path := "/sync/devices/" + url.PathEscape(revoke) + "/credentials"
					return printResponse(c.Context(), e, conn, http.MethodGet, path, nil, printRevocationPreview)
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
						operations.DeviceSitesRequest{Site: sites[0], Sites: sites[1:]}
				}
				if authorises {
					method, path, body = http.MethodPost, "/sync/devices/"+url.PathEscape(change)+"/may-admit",
						api.MayAdmitRequest{Allowed: mayAdmit}
				}
				if revoke != "" {
					method, path, body = http.MethodPost, "/sync/devices/"+url.PathEscape(revoke)+"/shut-out", revocation
				}
				if reinstate != "" {
					method, path = http.MethodPost, "/sync/devices/"+url.PathEscape(reinstate)+"/let-in"
				}
				var result api.DeviceRevocation
				if err := conn.call(c.Context(), method, path, body, &result); err != nil {
					return err
				}
				return e.printInZone(c.Context(), conn, result, func(w printer, zone *time.Location) {
					printDevices(w, &api.Devices{Devices: result.Devices}, zone)
					printCredentials(w, result.Revoked, i18n.T("command.revokedWithDevice", "Revoked together with the device:"))
					printCredentials(w, result.Kept, i18n.T(
						"command.keptWithDevice", "These keep working. If the device turns out to be lost, revoke it again without --as left:",
					))
				})
			})
		},
	}
	e.stringFlag(c, &revoke, "shut-out", i18n.T("command.revokeFlag", "name or ID of a device to revoke"))
	e.stringFlag(c, &reinstate, "let-in", i18n.T(
		"command.reinstateFlag", "name or ID of a revoked device to reinstate, such as a mislaid one that was found",
	))
	e.stringFlag(c, &change, "device", i18n.T(
		"command.devicesDeviceFlag", "name or ID of the device to edit with --name, --sites or --may-admit",
	))
	e.stringFlag(c, &name, "name", i18n.T("command.devicesNameFlag", "new name of the device"))
	e.boolFlag(c, &mayAdmit, "may-admit", i18n.T(
		"command.mayAdmitFlag", "authorise the device to admit spare laptops without a node; --may-admit=false withdraws that",
	))
	e.listFlag(c, &sites, "sites", i18n.T(
		"command.devicesSitesFlag", "codes of the sites whose data the device receives, its own site first",
	))
	c.Flags().StringVar(
		&revocation.As, "as", identity.Compromised,
		e.text(i18n.T(
			"command.revokeAsFlag",
			"compromised: also revoke the phones, sign-in methods, tokens and spare laptops that it issued, and quarantine its uncommitted edits; left: keep them, and hold the edits for review",
		)),
	)
	e.stringFlag(c, &revocation.Why, "why", i18n.T("command.revokeWhyFlag", "reason for revoking the device (required with --shut-out)"))
	e.boolFlag(c, &revocation.Wipe, "wipe", i18n.T("command.wipeFlag", "wipe the device's data the next time it connects to a node"))
	e.boolFlag(c, &dryRun, "dry-run", i18n.T(
		"command.revokeDryRunFlag", "with --shut-out: only list what would be revoked with the device",
	))
	return c
}

// printRevocationPreview prints what would be revoked together with a device.
func printRevocationPreview(w printer, issued api.IssuedCredentials) {
	if len(issued.Credentials) == 0 {
		w.println(i18n.T("command.nothingIssued", "Nothing else would be revoked with the device."))
	}
	printCredentials(w, issued.Credentials, i18n.T("command.wouldRevokeWithDevice", "Would be revoked together with the device:"))
}

// printCredentials prints credentials and their people under a heading, or nothing if there are none.
func printCredentials(w printer, credentials []site.IssuedCredential, heading i18n.Text) {
	if len(credentials) > 0 {
		w.println(heading)
	}
	for _, c := range credentials {
		if c.Person != nil {
			c.Label = i18n.Join(" · ", c.Label, i18n.Verbatim(c.Person.Title))
		}
		w.printIndented(c.Label)
	}
}

// printDevices prints a table of the devices with their role, person, sites, enrolment time, revocation and version.
func printDevices(w printer, devices *api.Devices, zone *time.Location) {
	table := w.table(
		i18n.T("command.columnID", "ID"),
		i18n.T("command.columnName", "Name"),
		i18n.T("command.columnRole", "Role"),
		i18n.T("command.columnPerson", "Person"),
		i18n.T("command.columnSites", "Sites"),
		i18n.T("command.columnJoined", "Joined"),
		i18n.T("command.columnRevoked", "Revoked"),
		i18n.T("command.columnVersion", "Version"),
	)
	for _, d := range devices.Devices {
		person := ""
		if d.Person != nil {
			person = d.Person.Title
		}
		out := w.text(d.Revoked)
		switch {
		case d.RevocationPending:
			out = w.text(i18n.T(
				"command.revocationPending", "{{.as}}: {{.reason}} (not in effect until it has synced)", "as", d.RevokedAs, "reason", out,
			))
		case out != "" && d.RevokedAs != "":
			out = d.RevokedAs + ": " + out
		case out == "" && d.LeftBehind != "":
			out = w.text(i18n.T("command.leftBehind", "no, but not part of generation {{.generation}}", "generation", d.LeftBehind))
		}
		fmt.Fprintf(
			table,
			"%s\t%s\t%s\t%s\t%s\t%s\t%s\t%s\n",
			d.ID,
			d.Name,
			w.text(roleLabel(d.Role)),
			person,
			strings.Join(append([]string{d.Site}, d.Sites...), ","),
			formatMinute(&d.Enrolled, w.locale, zone),
			out,
			d.Version,
		)
	}
	// Flushing only fails if the terminal does.
	_ = table.Flush()
	for i := range devices.Devices {
		if note := admissionNote(&devices.Devices[i], w.locale, zone); !note.IsZero() {
			w.println(note)
		}
		if devices.Devices[i].Outdated {
			w.println(release.UpgradeMessage(devices.Devices[i].Name))
		}
	}
}

// admissionNote says whether a device may admit spare laptops and who admitted it without a node. It is empty if neither applies.
func admissionNote(d *operations.Device, locale i18n.Locale, zone *time.Location) i18n.Text {
	var notes []i18n.Text
	switch {
	case d.AdmittedBy != nil && d.AdmittedWith == string(enrol.WithRecoveryKey):
		notes = append(notes, i18n.T(
			"command.admittedWithKey", "{{.device}} was admitted by {{.person}} with the recovery key.", "device", d.Name,
			"person", d.AdmittedBy.Title,
		))
	case d.AdmittedBy != nil:
		notes = append(notes, i18n.T(
			"command.admittedOnLaptop", "{{.device}} was admitted by {{.person}} on an authorised laptop.", "device", d.Name,
			"person", d.AdmittedBy.Title,
		))
	}
	switch {
	case d.Provisional:
		notes = append(notes, i18n.T("command.provisionalDevice", "It is provisional until a node commits the admission."))
	case d.MayAdmitUntil != nil:
		notes = append(notes, i18n.T(
			"command.mayAdmitUntil", "{{.device}} may admit spare laptops until {{.time}}.", "device", d.Name,
			"time", formatMinute(d.MayAdmitUntil, locale, zone),
		))
	case d.MayAdmit && d.Revoked.IsZero():
		notes = append(notes, i18n.T(
			"command.mayAdmitPending", "{{.device}} is authorised to admit spare laptops, but the authorisation is not in effect yet.",
			"device", d.Name,
		))
	}
	return i18n.Join(" ", notes...)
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

// deviceID returns the id of the device with a name, ignoring case; an id is returned unchecked. If several devices share the name, it
// prefers the one whose revocation status equals revoked. It fails with fault.NotFound, or with fault.Conflict if the name is ambiguous.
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
	var hint i18n.Text
	for i := range all.Devices {
		device := &all.Devices[i]
		switch {
		case !strings.EqualFold(device.Name, strings.TrimSpace(nameOrID)):
			if identity.SimilarNames(device.Name, nameOrID) {
				hint = i18n.T("command.didYouMean", "Did you mean {{.suggestion}}?", "suggestion", device.Name)
			}
		case revoked != device.Revoked.IsZero():
			preferred = append(preferred, device.ID)
		default:
			others = append(others, device.ID)
		}
	}
	switch found := append(preferred, others...); {
	case len(found) == 0:
		return "", fault.New(
			fault.NotFound, op,
			i18n.Join(
				" ",
				i18n.T(
					"command.unknownDevice", "There is no device called “{{.name}}”. Run “holdfast devices” to list names and IDs.", "name",
					nameOrID,
				),
				hint,
			),
		)
	case len(preferred) == 1 || len(found) == 1:
		return found[0], nil
	}
	return "", fault.New(
		fault.Conflict, op,
		i18n.T(
			"command.ambiguousDevice", "Several devices are called “{{.name}}”. Specify the ID instead, which “holdfast devices” shows.",
			"name", nameOrID,
		),
	)
}
