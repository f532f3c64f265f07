package workspace

import (
	"bytes"
	"cmp"
	"io/fs"
	"net/http"
	"path"
	"strings"
	"time"

	"holdfast/app/desktop/browser"
	"holdfast/backend/itsm/access"
)

// phoneMediaTypes does not rely on the operating system's table, which may lack these or have wrong ones.
var phoneMediaTypes = map[string]string{
	".html": "text/html; charset=utf-8", ".js": "text/javascript; charset=utf-8", ".css": "text/css; charset=utf-8",
	".webmanifest": "application/manifest+json", ".wasm": "application/wasm",
}

// servePhoneFile serves the code of the phone app, which is public. Unlike http.FileServer, it does not redirect index.html, which the
// service worker stores under that name.
func (v *visit) servePhoneFile() {
	name, hasSlash := strings.CutPrefix(v.r.URL.Path, access.PhonePath)
	if !hasSlash {
		v.redirect(access.PhonePath)
		return
	}
	name = cmp.Or(name, "index.html")
	content, err := fs.ReadFile(v.workspace.Files, "phone/"+name)
	if err != nil {
		http.NotFound(v.w, v.r)
		return
	}
	head := v.w.Header()
	browser.SetPageHeaders(head)
	browser.SetCacheControl(head, name)
	if media, isKnown := phoneMediaTypes[path.Ext(name)]; isKnown {
		head.Set("Content-Type", media)
	}
	http.ServeContent(v.w, v.r, name, time.Time{}, bytes.NewReader(content))
}
