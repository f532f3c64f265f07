package desktop

import (
	"os"
	"testing"
)

func TestSkippingGraphicsProbesKeepsTheUsersChoiceAndIsUndone(t *testing.T) {
	const chosen, unset = "GDK_GL", "WEBKIT_DISABLE_DMABUF_RENDERER"
	t.Setenv(chosen, "gles")
	t.Setenv(unset, "")
	if err := os.Unsetenv(unset); err != nil {
		t.Fatal(err)
	}
	for system, want := range map[string]string{"linux": "1", "windows": ""} {
		restore := skipGraphicsProbes(system)
		if got := os.Getenv(unset); got != want {
			t.Errorf("%s: %s is %q, want %q", system, unset, got, want)
		}
		restore()
		if _, isSet := os.LookupEnv(unset); isSet || os.Getenv(chosen) != "gles" {
			t.Errorf("%s: the environment was not restored", system)
		}
	}
}
