package exchange

import (
	"context"
	"encoding/hex"
	"encoding/json"
	"errors"
	"io"

	"github.com/google/uuid"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/limit"
	"holdfast/backend/engine/attachment"
	"holdfast/backend/engine/record"
)

// kindFile is what the lines of attached files are called: those of one file follow each other, and all stand behind the records.
const kindFile = "file"

// fileLine is a piece of an attached file, or says that the device that wrote the export did not hold it.
type fileLine struct {
	Format int       `json:"format"`
	Kind   string    `json:"kind"`
	ID     record.ID `json:"id"`
	Blob   string    `json:"blob"` // SHA-256 of the whole file
	Size   int64     `json:"size"` // of the whole file
	At     int64     `json:"at"`
	Data   []byte    `json:"data,omitempty"`
	Absent bool      `json:"absent,omitempty"`
}

// Piece is a part of an attached file.
type Piece struct {
	Blob     record.Hash
	Size, At int64 // of the whole file; where the piece begins
	Data     []byte
}

// Last reports whether the file is whole with this piece.
func (p *Piece) Last() bool { return p.At+int64(len(p.Data)) == p.Size }

// Opener gives the content of attached files; fault.NotFound where it is not here.
type Opener interface {
	Open(hash record.Hash) (io.ReadSeekCloser, error)
}

// WriteFiles writes the files that hang on records behind what Write wrote, each once.
func WriteFiles(ctx context.Context, from Walker, files Opener, to io.Writer) error {
	var named []attachment.File
	known := map[record.Hash]bool{}
	err := from.EachView(ctx, func(state *record.State) error {
		for _, file := range attachment.Of(state) {
			if !known[file.Blob] {
				known[file.Blob] = true
				named = append(named, file)
			}
		}
		return nil
	})
	out := json.NewEncoder(to)
	for i := 0; i < len(named) && err == nil; i++ {
		err = writeFile(ctx, &named[i], files, out)
	}
	return err
}

func writeFile(ctx context.Context, file *attachment.File, files Opener, out *json.Encoder) (err error) {
	line := fileLine{
		Format: lineFormat,
		Kind:   kindFile,
		ID:     uuid.NewSHA1(uuid.NameSpaceOID, file.Blob[:]),
		Blob:   hex.EncodeToString(file.Blob[:]),
		Size:   file.Size,
	}
	content, err := files.Open(file.Blob)
	if fault.Is(err, fault.NotFound) {
		line.Absent = true
		return out.Encode(line)
	}
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, content.Close()) }()
	piece := make([]byte, limit.BlobChunkBytes)
	for {
		n, err := io.ReadFull(content, piece)
		if err != nil && !errors.Is(err, io.EOF) && !errors.Is(err, io.ErrUnexpectedEOF) {
			return err
		}
		line.Data = piece[:n]
		if n > 0 || line.At == 0 {
			if err := errors.Join(ctx.Err(), out.Encode(line)); err != nil {
				return err
			}
		}
		if line.At += int64(n); err != nil {
			return nil
		}
	}
}

// readFile reads the line of an attached file.
func readFile(number int, raw []byte) Item {
	item := Item{Line: number, Kind: kindFile}
	var read fileLine
	if err := json.Unmarshal(raw, &read); err != nil {
		return Item{Line: number, Problem: "The line is no part of an attached file."}
	}
	blob, err := hex.DecodeString(read.Blob)
	if err != nil || len(blob) != len(record.Hash{}) || read.Size < 0 || read.Size > limit.BlobBytesMax || read.At < 0 ||
		read.At+int64(len(read.Data)) > read.Size ||
		len(read.Data) > limit.BlobChunkBytes {
		return Item{Line: number, Problem: "The line is no part of an attached file."}
	}
	item.Record = read.ID
	if read.Absent {
		item.Skip = "The device that wrote the export did not hold the attached file."
		return item
	}
	item.Piece, item.Fresh = &Piece{Blob: record.Hash(blob), Size: read.Size, At: read.At, Data: read.Data}, true
	return item
}

// Keeper takes attached files in, piece by piece, as the store's Blobs does.
type Keeper interface {
	Has(hash record.Hash) bool
	Upload(id record.ID) int64
	Extend(ctx context.Context, id record.ID, offset int64, chunk []byte) (int64, error)
	Adopt(ctx context.Context, id record.ID, size int64, want record.Hash) (record.Hash, error)
	Abandon(id record.ID) error
}

// keeping stores the files of a source while it is read.
type keeping struct {
	Source
	ctx  context.Context
	into Keeper
	plan bool
}

// Keeping has the attached files of a source stored as they come by; plan: only told which are here.
func Keeping(ctx context.Context, source Source, into Keeper, plan bool) Source {
	return &keeping{source, ctx, into, plan}
}

// Next gives the source's next item.
func (k *keeping) Next() (Item, error) {
	item, err := k.Source.Next()
	piece := item.Piece
	if err != nil || piece == nil {
		return item, err
	}
	if k.into.Has(piece.Blob) && piece.Last() {
		item.Skip, item.Piece = "The attached file is here already.", nil
	}
	if k.plan || item.Skip != "" || k.into.Has(piece.Blob) {
		return item, nil
	}
	if begun := k.into.Upload(item.Record); piece.At == 0 && begun > 0 { // of an import that was stopped
		if err := k.into.Abandon(item.Record); err != nil {
			return item, err
		}
	}
	if _, err = k.into.Extend(k.ctx, item.Record, piece.At, piece.Data); fault.Is(err, fault.Conflict) {
		return Item{Line: item.Line, Problem: "A part of the attached file is missing before this one."}, nil
	}
	if err == nil && piece.Last() {
		if _, err = k.into.Adopt(k.ctx, item.Record, piece.Size, piece.Blob); fault.Is(err, fault.Corrupt) {
			return Item{Line: item.Line, Problem: "The attached file is damaged in the export."}, nil
		}
	}
	return item, err
}
