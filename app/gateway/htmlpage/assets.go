package htmlpage

import (
	"bytes"
	"crypto/sha256"
	"fmt"
	"io/fs"
	"net/http"
	"regexp"
	"time"

	"holdfast/frontend"
)

var styleImport = regexp.MustCompile(`(?m)^@import '\./([\w/.]+)';$`)

// ServeAsset answers with a style sheet, script or picture from frontend/portal. The imports of a style sheet are replaced with their
// content, so that a page waits for only one.
func ServeAsset(w http.ResponseWriter, r *http.Request, name string) {
	content, err := fs.ReadFile(frontend.Portal, "portal/"+name)
	if err != nil {
		http.NotFound(w, r)
		return
	}
	content = styleImport.ReplaceAllFunc(content, func(rule []byte) []byte {
		imported, err := fs.ReadFile(frontend.Portal, "portal/"+string(styleImport.FindSubmatch(rule)[1]))
		if err != nil {
			return rule
		}
		return imported
	})
	ServeRevalidated(w, r, name, content)
}

// ServeRevalidated answers with public content that a browser may keep, but must revalidate. name determines its media type, unless that
// header is set.
func ServeRevalidated(w http.ResponseWriter, r *http.Request, name string, content []byte) {
	w.Header().Set("Cache-Control", "no-cache")
	w.Header().Set("ETag", fmt.Sprintf(`"%.12x"`, sha256.Sum256(content)))
	http.ServeContent(w, r, name, time.Time{}, bytes.NewReader(content))
}
