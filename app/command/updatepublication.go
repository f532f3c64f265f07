package command

import (
	"cmp"
	"context"
	"errors"
	"io/fs"
	"net/http"
	"os"
	"path/filepath"
	"time"

	"github.com/google/uuid"
	"github.com/spf13/cobra"

	"holdfast/app/api"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/engine/attachment"
	updateapi "holdfast/backend/itsm/update/httpapi"
	updateservice "holdfast/backend/itsm/update/service"
	"holdfast/backend/site"
)

// addUpdateCommand builds "holdfast update add".
func addUpdateCommand(e *environment) *cobra.Command {
	return &cobra.Command{
		Use: "add FILE", Args: oneArg,
		Short: e.text(i18n.T("update.addShort", "Add an update from its manifest, with the signature and packages in the same folder")),
		RunE: func(c *cobra.Command, args []string) (err error) {
			request := updateservice.UpdateRequest{Uploads: map[string]string{}}
			if request.Manifest, err = readUpdateFile(args[0]); err != nil {
				return err
			}
			request.Signature, err = readUpdateFile(args[0] + ".minisig")
			if errors.Is(err, fs.ErrNotExist) {
				return fault.Wrap(err, fault.NotFound, opUpdate, i18n.T(
					"update.noSignature", "{{.file}}.minisig is missing. Sign the manifest with: minisign -Sm {{.file}} -s KEY", "file", args[0],
				))
			}
			if err != nil {
				return err
			}
			return e.withWritingClient(c.Context(), func(conn *client) error { return addUpdate(c.Context(), e, conn, args[0], request) })
		},
	}
}

// addUpdate has the manifest verified, uploads those of its packages that lie beside it, and saves the update.
func addUpdate(ctx context.Context, e *environment, conn *client, manifestPath string, request updateservice.UpdateRequest) error {
	var verified updateservice.VerifiedUpdate
	if err := conn.call(ctx, http.MethodPost, "/updates/verify", request, &verified); err != nil {
		return errorAbout(manifestPath, err)
	}
	defer discardUploads(ctx, conn, request.Uploads)
	for _, p := range verified.Packages {
		path, id := filepath.Join(filepath.Dir(manifestPath), p.File), uuid.NewString()
		if _, err := os.Stat(path); errors.Is(err, fs.ErrNotExist) {
			e.stderr().println(i18n.T(
				"update.packageSkipped", "{{.file}} was not found, so no package for {{.target}} is added.",
				"file", path, "target", p.Target,
			))
			continue
		}
		request.Uploads[p.Target] = id
		if err := uploadPackage(ctx, conn, id, path); err != nil {
			return err
		}
	}
	if err := conn.call(ctx, http.MethodPost, "/updates", request, &verified); err != nil {
		return err
	}
	return e.print(verified, func(w printer) {
		w.println(i18n.T(
			"update.added", "Holdfast {{.version}} was added. It reaches other devices through sync and offline bundles.",
			"version", verified.Version,
		))
	})
}

// discardUploads deletes the uploads that have not become packages, even after an interrupt. Those that it cannot delete expire.
func discardUploads(ctx context.Context, conn *client, uploads map[string]string) {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), 5*time.Second)
	defer cancel()
	for _, id := range uploads {
		_ = conn.call(ctx, http.MethodPost, "/updates/uploads/"+id+"/cancel", nil, nil)
	}
}

// uploadPackage sends a file in chunks.
func uploadPackage(ctx context.Context, conn *client, id, path string) error {
	file, err := os.Open(path)
	if err != nil {
		return updateFileError(err, path)
	}
	defer file.Close()
	readErr, err := sendChunks(file, func(number int, data []byte) error {
		chunk := updateapi.UpdateChunk{Offset: int64(number) * chunkBytes, Data: data}
		return conn.call(ctx, http.MethodPut, "/updates/uploads/"+id, chunk, &site.Upload{})
	})
	return cmp.Or(err, updateFileError(readErr, path))
}

// withdrawUpdateCommand builds "holdfast update withdraw".
func withdrawUpdateCommand(e *environment) *cobra.Command {
	var version string
	var erase bool
	c := &cobra.Command{
		Use: "withdraw", Args: noArgs, Short: e.text(i18n.T("update.withdrawShort", "Permanently stop devices from installing an update")),
		RunE: func(c *cobra.Command, _ []string) error {
			if err := requireFlags(map[string]string{"version": version}); err != nil {
				return err
			}
			return e.withWritingClient(c.Context(), func(conn *client) error {
				found, err := findUpdates(c.Context(), conn, version)
				if err != nil {
					return err
				}
				for _, u := range found {
					if err := withdrawUpdate(c.Context(), conn, u.ID, erase); err != nil {
						return err
					}
				}
				return e.print(map[string]string{"withdrawn": version}, func(w printer) {
					w.println(i18n.T(
						"update.withdrawalSaved", "Holdfast {{.version}} is withdrawn. Devices that have already installed it keep it.",
						"version", version,
					))
				})
			})
		},
	}
	e.stringFlag(c, &version, "version", i18n.T("update.withdrawVersionFlag", "version to withdraw"))
	e.boolFlag(c, &erase, "erase-packages", i18n.T(
		"update.eraseFlag", "also erase its packages on all devices; like every erasure, this deletes their pre-upgrade copies",
	))
	return c
}

// withdrawUpdate withdraws an update and, if erase is set, permanently erases its attachments.
func withdrawUpdate(ctx context.Context, conn *client, id string, erase bool) error {
	if err := conn.call(ctx, http.MethodPost, "/updates/"+id+"/withdraw", nil, nil); err != nil || !erase {
		return err
	}
	var files site.Attachments
	if err := conn.call(ctx, http.MethodGet, "/records/"+id+"/attachments", nil, &files); err != nil {
		return err
	}
	reason := conn.language.Text(i18n.T("update.erasureReason", "The update was withdrawn."))
	for _, file := range files.Attachments {
		request := api.EraseRequest{Field: attachment.Field, Item: file.Item, Why: reason}
		if err := conn.call(ctx, http.MethodPost, "/records/"+id+"/remove", request, nil); err != nil {
			return err
		}
	}
	return nil
}
