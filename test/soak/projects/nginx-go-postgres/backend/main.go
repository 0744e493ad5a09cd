// Answers with the time of PostgreSQL, over one connection that is opened again after an error.
package main

import (
	"encoding/binary"
	"errors"
	"io"
	"log"
	"net"
	"net/http"
	"os"
	"sync"
	"time"
)

var (
	lock sync.Mutex
	db   net.Conn
)

// exchange sends one message, and returns the last row before the server is ready again.
func exchange(kind, body string) (row []byte, err error) {
	db.SetDeadline(time.Now().Add(2 * time.Second))
	db.Write(append(binary.BigEndian.AppendUint32([]byte(kind), uint32(len(body)+4)), body...))
	for head := make([]byte, 5); head[0] != 'Z'; {
		if _, err = io.ReadFull(db, head); err != nil {
			return nil, err
		}
		data := make([]byte, binary.BigEndian.Uint32(head[1:])-4)
		if _, err = io.ReadFull(db, data); err != nil || head[0] == 'E' {
			return nil, errors.Join(err, errors.New(string(data)))
		}
		if head[0] == 'D' {
			row = data[6:]
		}
	}
	return row, nil
}

func now(user string) (row []byte, err error) {
	lock.Lock()
	defer lock.Unlock()
	if db == nil {
		if db, err = net.DialTimeout("tcp", "db:5432", time.Second); err != nil {
			return nil, err
		}
		_, err = exchange("", "\x00\x03\x00\x00user\x00"+user+"\x00\x00")
	}
	if err == nil {
		row, err = exchange("Q", "SELECT now()\x00")
	}
	if err != nil {
		db.Close()
		db = nil
	}
	return row, err
}

func main() {
	user, err := os.ReadFile("/run/secrets/db-user")
	if err != nil {
		log.Fatal(err)
	}
	log.Fatal(http.ListenAndServe(":8000", http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		if row, err := now(string(user)); err != nil {
			http.Error(w, err.Error(), http.StatusServiceUnavailable)
		} else {
			w.Write(row)
		}
	})))
}
