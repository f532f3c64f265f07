package remotetest

import (
	"bufio"
	"io"
	"net"
	"strings"
	"testing"
)

// HangUp, as the response of a proxy, ends the connection.
const HangUp = "hang up"

// Proxy returns the address of an unencrypted proxy for the server, which imitates a provider's quirks. It passes each command,
// without its tag, to respond. If that returns a response, such as "NO Try later", the client gets it and the server never sees
// the command.
func (i *IMAP) Proxy(t testing.TB, respond func(command string) string) string {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	must(t, err)
	t.Cleanup(func() { listener.Close() })
	go func() {
		for {
			client, err := listener.Accept()
			if err != nil {
				return
			}
			go i.relay(client, respond)
		}
	}()
	return listener.Addr().String()
}

// relay forwards one client's IMAP session to the server, except for the commands that respond answers itself.
func (i *IMAP) relay(client net.Conn, respond func(command string) string) {
	defer client.Close()
	server, err := net.Dial("tcp", i.Address)
	if err != nil {
		return
	}
	defer server.Close()
	go func() {
		_, _ = io.Copy(client, server) // either side may end the session
		client.Close()
	}()
	for lines := bufio.NewScanner(client); err == nil && lines.Scan(); {
		tag, command, _ := strings.Cut(lines.Text(), " ")
		switch response := respond(command); response {
		case HangUp:
			return
		case "":
			_, err = io.WriteString(server, lines.Text()+"\r\n")
		default:
			_, err = io.WriteString(client, tag+" "+response+"\r\n")
		}
	}
}
