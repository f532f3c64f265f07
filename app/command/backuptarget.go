package command

import (
	"cmp"
	"context"
	"io"
	"os"
	"path"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"

	"holdfast/app/node/backups"
	"holdfast/backend/core/diskfile"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/site/operations"
)

// s3SecretVariable can hold the secret access key. No flag does, because other users can see a command line.
const s3SecretVariable = "HOLDFAST_S3_SECRET_KEY"

var errNotABucket = usageError{i18n.T("backup.notABucket", "Name a bucket as s3://BUCKET/PREFIX, and its server with --endpoint.")}

// s3Flags say how to reach a bucket.
type s3Flags struct {
	endpoint, region, accessKey string
	secretFile, caFile          fileContentFlag
}

// addS3Flags adds the flags to a command.
func addS3Flags(e *environment, c *cobra.Command, f *s3Flags) {
	e.stringFlag(c, &f.endpoint, "endpoint", i18n.T("backup.endpointFlag", "URL of the S3 server"))
	e.stringFlag(c, &f.region, "region", i18n.T("backup.regionFlag", "region of the S3 bucket, if it is not us-east-1"))
	e.stringFlag(c, &f.accessKey, "access-key", i18n.T("backup.accessKeyFlag", "S3 access key ID"))
	c.Flags().Var(&f.secretFile, "secret-key-file", e.text(i18n.T(
		"backup.secretFlag", "file that contains the S3 secret access key (or set {{.variable}})", "variable", s3SecretVariable,
	)))
	c.Flags().Var(&f.caFile, "ca-file", e.text(i18n.T("backup.caFlag", "PEM file with the certificate authority of the S3 server")))
}

// apply overwrites the settings of a target with the flags that were given, and returns the secret, if any.
func (f s3Flags) apply(target *operations.BackupTarget) (secretKey string, err error) {
	if !backups.IsS3(target.Location) {
		if f != (s3Flags{}) || strings.Contains(target.Location, "://") {
			return "", errNotABucket
		}
		target.Location, err = filepath.Abs(target.Location)
		return "", err
	}
	secretKey, secretErr := f.secretFile.text("--secret-key-file")
	certificates, err := f.caFile.text("--ca-file")
	target.Endpoint, target.Region = cmp.Or(f.endpoint, target.Endpoint), cmp.Or(f.region, target.Region)
	target.AccessKey, target.Certificates = cmp.Or(f.accessKey, target.AccessKey), cmp.Or(certificates, target.Certificates)
	return cmp.Or(secretKey, os.Getenv(s3SecretVariable)), cmp.Or(secretErr, err)
}

// fileContentFlag reads the file that it names while flags are parsed, which is before a command under sudo becomes the service's user.
type fileContentFlag struct {
	content string
	err     error
}

func (f *fileContentFlag) String() string { return "" }
func (f *fileContentFlag) Type() string   { return "string" }

// Set reads the file, and leaves an error for text to report.
func (f *fileContentFlag) Set(file string) error {
	content, err := os.ReadFile(file)
	f.content, f.err = string(content), err
	return nil
}

// text returns the file's text, or "" without a file. Its error omits the file's name, which may be a misplaced secret.
func (f *fileContentFlag) text(flag string) (string, error) {
	if f.err != nil {
		return "", fault.New(diskfile.Code(f.err), "command.backups", i18n.T(
			"backup.flagFileUnreadable", "The file given with {{.flag}} cannot be read. Check its name and permissions.", "flag", flag,
		))
	}
	return strings.TrimSpace(f.content), nil
}

// target returns the folder or bucket at a location, without using a data folder.
func (f s3Flags) target(location string) (backups.Target, error) {
	settings := operations.BackupTarget{Location: location}
	secretKey, err := f.apply(&settings)
	if err != nil {
		return nil, err
	}
	return backups.NewTarget(settings, secretKey)
}

// downloader returns a function that opens the backup at an s3:// location. It returns nil for a local file.
func (f s3Flags) downloader(location string) (func(context.Context) (io.ReadCloser, error), error) {
	if !backups.IsS3(location) {
		return nil, nil
	}
	prefix, name := path.Split(location)
	if name == "" || strings.HasSuffix(prefix, "://") {
		return nil, usageError{i18n.T("backup.nameMissing", "Name one backup in the bucket, as holdfast backups list shows it.")}
	}
	target, err := f.target(prefix)
	return func(ctx context.Context) (io.ReadCloser, error) { return target.Open(ctx, name) }, err
}
