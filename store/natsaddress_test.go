package store

import (
	"bufio"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/url"
	"strings"
	"testing"
)

// login is what a client sends to a server of NATS.
type login struct {
	User  string `json:"user"`
	Pass  string `json:"pass"`
	Token string `json:"auth_token"`
}

// refuseLogins serves the greeting of NATS, and refuses each client after it has passed on its login.
func refuseLogins(t *testing.T) (host string, logins <-chan login) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { l.Close() })
	seen := make(chan login, 1)
	go func() {
		for conn, err := l.Accept(); err == nil; conn, err = l.Accept() {
			fmt.Fprint(conn, "INFO {\"auth_required\":true}\r\n")
			r := bufio.NewReader(conn)
			line, _ := r.ReadString('\n')
			_, _ = r.ReadString('\n') // PING
			var got login
			_ = json.Unmarshal([]byte(strings.TrimPrefix(line, "CONNECT ")), &got) // the test compares it
			seen <- got
			fmt.Fprint(conn, "-ERR 'Authorization Violation'\r\n")
			conn.Close()
		}
	}()
	return l.Addr().String(), seen
}

func TestSecretWithReservedCharacter(t *testing.T) {
	host, logins := refuseLogins(t)
	for _, sign := range ",/?#%@:;&=+$!*'()[] é" {
		secret := "pa" + string(sign) + "ss"
		encoded := strings.ReplaceAll(url.QueryEscape(secret), "+", "%20")
		for user, want := range map[string]login{"viz:": {User: "viz", Pass: secret}, "": {Token: secret}} {
			address := "nats://" + user + encoded + "@" + host
			// Before any connection, so that a fault cannot make a part of the secret a host to look up.
			two, err := parseAddress(address + "," + host)
			if err != nil {
				t.Fatalf("parsing %s with a second server: %v", address, err)
			}
			servers := strings.Split(two.urlsWithCredentials(), ",")
			if len(servers) != 2 || servers[0] != servers[1] {
				t.Fatalf("%s has the servers %q, want the same server twice", address, servers)
			}
			if !strings.HasSuffix(servers[0], "@"+host) {
				t.Fatalf("%s has the server %q, want the host %s", address, servers[0], host)
			}
			_, err = Connect(address, slog.New(slog.DiscardHandler))
			if got := <-logins; got != want {
				t.Errorf("%s logs in with %+v, want %+v", address, got, want)
			}
			if err == nil {
				t.Errorf("Connect(%s) succeeds, want the login refused", address)
				continue
			}
			if strings.Contains(err.Error(), secret) || strings.Contains(err.Error(), encoded) {
				t.Errorf("Connect(%s) fails with %q, want an error without the secret", address, err)
			}
		}
	}
}

func TestUnencodedSecretIsNoHost(t *testing.T) {
	for _, secret := range []string{
		"to,ken",
		"to,k,en",
		"viz:12,34",
		"viz:pa,ss",
		"to/ken",
		"to?ken",
		"to#ken",
		"viz:12/34",
		"viz:p@a,ss",
		"viz:p@a/ss",
		"viz:p@a?ss",
		"viz:100%",
	} {
		if a, err := parseAddress("nats://" + secret + "@127.0.0.1:4222"); !errors.Is(err, errAddress) {
			t.Errorf("%s gives the servers %s, %v; want the error %v", secret, a, err, errAddress)
		}
	}
	parseErr := &url.Error{Op: "parse", URL: "nats://secret", Err: errors.New("bad")}
	if err := explainConnectError(natsAddress{}, parseErr); !errors.Is(err, errAddress) {
		t.Errorf("an address that the client cannot parse gives %v, want %v", err, errAddress)
	}
}
