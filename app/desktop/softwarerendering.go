package desktop

import "os"

// softwareRenderingEnv keeps GTK and WebKitGTK from loading and probing the OpenGL driver in this process. They do that at every start,
// although the window is drawn without the graphics card.
var softwareRenderingEnv = map[string]string{
	"GDK_GL":                         "disable",
	"WEBKIT_DISABLE_DMABUF_RENDERER": "1",
	"WEBKIT_WEB_RENDER_DEVICE_FILE":  os.DevNull, // without a name, WebKit asks the driver for its device
}

// skipGraphicsProbes sets, on Linux, those variables of softwareRenderingEnv that the user has not set. Call restore once the web view has
// started, so that a browser opened through a link does not inherit them. A failure only makes the start slower, and is ignored.
func skipGraphicsProbes(system string) (restore func()) {
	var added []string
	for name, value := range softwareRenderingEnv {
		if _, isSet := os.LookupEnv(name); system == "linux" && !isSet && os.Setenv(name, value) == nil {
			added = append(added, name)
		}
	}
	return func() {
		for _, name := range added {
			_ = os.Unsetenv(name)
		}
	}
}
