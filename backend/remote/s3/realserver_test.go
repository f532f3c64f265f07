package s3

import (
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/testtier"
	"holdfast/backend/core/waittest"
)

// startRclone runs rclone's S3 server, which checks signatures, and returns its endpoint. Without rclone, it reports that and returns "".
func startRclone(t *testing.T) string {
	t.Helper()
	if help, _ := exec.Command("rclone", "serve", "s3", "--help").Output(); !strings.Contains(string(help), "--auth-key") {
		testtier.ReportNotChecked(t, "S3 requests against a real server, which needs rclone with \"serve s3\"")
		return ""
	}
	root, log := t.TempDir(), filepath.Join(t.TempDir(), "log")
	must(t, os.Mkdir(filepath.Join(root, "backups"), 0o700))
	server := exec.CommandContext(
		t.Context(), "rclone", "serve", "s3", root, "--addr", "127.0.0.1:0", "--auth-key", "tester,secret", "--config=", "--log-file", log,
	)
	must(t, server.Start())
	t.Cleanup(func() { _ = server.Wait() }) // the end of the test's context kills it
	address := regexp.MustCompile(`http://127\.0\.0\.1:\d+/`)
	return waittest.For(t, "rclone logs its address", func() (string, bool) {
		logged, _ := os.ReadFile(log)
		return string(address.Find(logged)), address.Match(logged)
	})
}

func TestAgainstARealServer(t *testing.T) {
	testtier.Slow(t)
	endpoint := startRclone(t)
	if endpoint == "" {
		return
	}
	b := bucketAt(t, endpoint)
	b.partBytes = 5 << 20 // the least that S3 allows
	for name, content := range map[string]string{"small": "hello", "multipart": strings.Repeat("1234567", 1<<20)} {
		must(t, b.Put(t.Context(), name, section(content)))
		stored, err := b.Open(t.Context(), name)
		must(t, err)
		read, err := io.ReadAll(stored)
		must(t, err)
		must(t, stored.Close())
		sizes, err := b.List(t.Context())
		if err != nil || string(read) != content || len(sizes) != 1 || sizes[name] != int64(len(content)) {
			t.Errorf("%s: read %d bytes, listed %v, %v", name, len(read), sizes, err)
		}
		must(t, b.Delete(t.Context(), name))
		if _, err := b.Open(t.Context(), name); !fault.Is(err, fault.NotFound) {
			t.Errorf("%s after its deletion: %v", name, err)
		}
	}
	b.config.SecretKey = "wrong"
	if _, err := b.List(t.Context()); err == nil || !strings.Contains(err.Error(), "SignatureDoesNotMatch") {
		t.Errorf("with a wrong secret: %v", err)
	}
}
