package mail

import (
	"bytes"
	"cmp"
	"mime"
	"path"
	"regexp"
	"strings"

	"github.com/jhillyerd/enmime/v2"
)

// uuencodedFile matches a file that a script or an old client has put into the text.
var uuencodedFile = regexp.MustCompile(`(?m)^begin [0-7]{3,4} \S.*\n(?:[ -` + "`" + `]+\r?\n)+end\r?$`)

// takeUuencodedFiles removes the uuencoded files from a plain text, and returns them. A damaged one stays in the text.
func takeUuencodedFiles(part *enmime.Part) (files []File) {
	if !isText(part) || part.ContentType == "text/html" || !bytes.Contains(part.Content, []byte("begin ")) {
		return nil
	}
	part.Content = uuencodedFile.ReplaceAllFunc(part.Content, func(block []byte) []byte {
		content, damaged := decodeUU(block)
		if damaged {
			return block
		}
		header, _, _ := bytes.Cut(block, []byte("\n"))
		name := path.Base(strings.TrimSpace(strings.SplitN(string(header), " ", 3)[2]))
		files = append(files, File{Name: name, Media: mediaOfName(name), Content: content})
		return nil
	})
	return files
}

// mediaOfName returns the media type that a file's extension stands for.
func mediaOfName(name string) string {
	media, _, _ := strings.Cut(cmp.Or(mime.TypeByExtension(path.Ext(name)), unknownMedia), ";")
	return media
}
