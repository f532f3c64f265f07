// Package browser serves the user interface and the API over HTTP on this computer: to a browser that has the token, and to commands
// through a socket in the data folder.
package browser

import (
	"io/fs"
	"net/http"
	"path"
	"strings"

	"holdfast/backend/web"
)

// contentSecurityPolicy lets pages load only from this program. The interface's components need inline styles, and scanning labels
// needs WebAssembly.
const contentSecurityPolicy = "default-src 'self'; script-src 'self' 'wasm-unsafe-eval'; img-src 'self' data: blob:; style-src 'self' 'unsafe-inline'; " +
	"font-src 'self' data:; object-src 'none'; base-uri 'none'; form-action 'self'; frame-ancestors 'none'"

// SetPageHeaders sets the security headers of the interface's page and files.
func SetPageHeaders(head http.Header) {
	head.Set("Content-Security-Policy", contentSecurityPolicy)
	head.Set("X-Content-Type-Options", "nosniff")
	head.Set("Referrer-Policy", "no-referrer")
}

// SetCacheControl lets browsers keep a built file for good if it is in assets/, where names contain a hash of the content.
func SetCacheControl(head http.Header, name string) {
	if strings.HasPrefix(name, "assets/") {
		head.Set("Cache-Control", "public, max-age=31536000, immutable")
	} else {
		head.Set("Cache-Control", "no-cache")
	}
}

// Interface serves the API below web.Base and the interface's files elsewhere. A path that is not a file is a client-side route and
// gets index.html.
func Interface(operations http.Handler, files fs.FS) http.Handler {
	static := http.FileServerFS(files)
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if strings.HasPrefix(r.URL.Path, web.Base+"/") {
			operations.ServeHTTP(w, r)
			return
		}
		head := w.Header()
		SetPageHeaders(head)
		name := strings.TrimPrefix(path.Clean(r.URL.Path), "/")
		if info, err := fs.Stat(files, name); name != "" && (err != nil || info.IsDir()) {
			r = r.Clone(r.Context())
			r.URL.Path = "/"
			name = ""
		}
		SetCacheControl(head, name)
		static.ServeHTTP(w, r)
	})
}
