package discoverytest

import (
	"bytes"
	"slices"
	"testing"
)

// HostName is the name that StartDNS gives every address.
const HostName = "host.example"

// StartDNS answers reverse queries on loopback, and returns its address.
func StartDNS(t testing.TB) string {
	const headerBytes, name = 12, "\x04host\x07example\x00"
	socket, _ := Listen(t)
	go func() {
		for query := make([]byte, 1500); ; {
			_, client, err := socket.ReadFrom(query)
			if err != nil {
				return
			}
			header := []byte{query[0], query[1], 0x85, 0x80, 0, 1, 0, 1, 0, 0, 0, 0} // one question, one authoritative answer
			question := query[headerBytes : headerBytes+bytes.IndexByte(query[headerBytes:], 0)+5]
			pointer := []byte{0xc0, headerBytes, 0, 12, 0, 1, 0, 0, 0, 60, 0, byte(len(name))}
			_, _ = socket.WriteTo(slices.Concat(header, question, pointer, []byte(name)), client)
		}
	}()
	return socket.LocalAddr().String()
}
