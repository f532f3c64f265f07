package config

import (
	"bytes"
	"compress/zlib"
	"fmt"
	"io"
	"strings"

	"github.com/go-git/go-git/v5/plumbing"
)

// packReader reads the objects of a pack one after the other.
type packReader struct {
	rest *bytes.Reader
	left int // the remaining budget for unpacked bytes
}

// next reads one object and checks that it is well formed.
func (p *packReader) next() (packObject, error) {
	kind, size, err := p.readHeader()
	if err != nil {
		return packObject{}, err
	}
	if size > maxObjectBytes || size > uint64(p.left) {
		return packObject{}, invalidPackError("The unpacked data exceeds the size limit.")
	}
	p.left -= int(size)
	o := packObject{kind: kind}
	// bytes.Reader is an io.ByteReader, so zlib takes no byte beyond the object's end.
	z, err := zlib.NewReader(p.rest)
	if err != nil {
		return packObject{}, invalidPackError("An object is not valid zlib data.")
	}
	o.content, err = io.ReadAll(io.LimitReader(z, int64(size)+1))
	if err != nil || uint64(len(o.content)) != size {
		return packObject{}, invalidPackError("An object does not have its declared length.")
	}
	switch kind {
	case plumbing.TreeObject:
		o.links, err = treeLinks(o.content)
	case plumbing.CommitObject:
		o.links, err = commitLinks(o.content)
	}
	return o, err
}

// readHeader reads an object's type and size.
func (p *packReader) readHeader() (plumbing.ObjectType, uint64, error) {
	b, err := p.rest.ReadByte()
	if err != nil {
		return 0, 0, invalidPackError("The pack is truncated.")
	}
	kind := plumbing.ObjectType(b >> 4 & 7)
	if kind != plumbing.BlobObject && kind != plumbing.TreeObject && kind != plumbing.CommitObject {
		return 0, 0, invalidPackError("The pack contains an unsupported object type.")
	}
	size := uint64(b & 15)
	for shift := 4; b&0x80 != 0; shift += 7 {
		if b, err = p.rest.ReadByte(); err != nil || shift > 32 {
			return 0, 0, invalidPackError("An object has an invalid size.")
		}
		size |= uint64(b&0x7f) << shift
	}
	return kind, size, nil
}

// treeLinks parses a tree and returns its entries. It accepts only regular files and folders, in git's order, with portable names that
// do not collide.
func treeLinks(content []byte) ([]link, error) {
	var links []link
	last := ""
	names := map[string]bool{}
	for len(content) > 0 {
		space, zero := bytes.IndexByte(content, ' '), bytes.IndexByte(content, 0)
		if space < 0 || zero < space || len(content) < zero+1+len(plumbing.ZeroHash) {
			return nil, invalidPackError("A tree object is malformed.")
		}
		mode, name := string(content[:space]), string(content[space+1:zero])
		kind, order := plumbing.BlobObject, name
		switch mode {
		case "100644", "100755":
		case "40000":
			kind, order = plumbing.TreeObject, name+"/"
		default:
			return nil, invalidPackError(fmt.Sprintf("%q is not a regular file.", name))
		}
		if why := checkName(name); !why.IsZero() {
			return nil, invalidPackError(why.String())
		}
		if names[foldName(name)] || order <= last {
			return nil, invalidPackError(fmt.Sprintf("%q collides with another name or is out of order.", name))
		}
		names[foldName(name)], last = true, order
		var hash plumbing.Hash
		copy(hash[:], content[zero+1:])
		links = append(links, link{hash, kind})
		content = content[zero+1+len(hash):]
	}
	return links, nil
}

// commitLinks parses a commit and returns its tree followed by its parents.
func commitLinks(content []byte) ([]link, error) {
	head, _, found := strings.Cut(string(content), "\n\n")
	lines := strings.Split(head, "\n")
	tree, isTree := strings.CutPrefix(lines[0], "tree ")
	if !found || !isTree || !isHash(tree) {
		return nil, invalidPackError("A commit is malformed.")
	}
	links := []link{{plumbing.NewHash(tree), plumbing.TreeObject}}
	rest := lines[1:]
	for len(rest) > 0 && strings.HasPrefix(rest[0], "parent ") {
		parent := strings.TrimPrefix(rest[0], "parent ")
		if !isHash(parent) || len(links) > maxParents {
			return nil, invalidPackError("A commit is malformed.")
		}
		links = append(links, link{plumbing.NewHash(parent), plumbing.CommitObject})
		rest = rest[1:]
	}
	if len(rest) < 2 || !strings.HasPrefix(rest[0], "author ") || !strings.HasPrefix(rest[1], "committer ") {
		return nil, invalidPackError("A commit has no author or committer.")
	}
	return links, nil
}

// isHash reports whether text is a git object hash of 40 lower-case hexadecimal digits.
func isHash(text string) bool { return len(text) == 40 && strings.Trim(text, "0123456789abcdef") == "" }
