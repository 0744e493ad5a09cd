// A counter over HTTP that syncs each increment to disk and copies it to the backup that BACKUP names.
// `Counter.java` has the same interface.
package main

import (
	"context"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"os/signal"
	"sync"
	"syscall"
)

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func main() {
	// The counter is the size of this file.
	log := must(os.OpenFile("/data/log", os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o644))
	var lock sync.Mutex
	http.HandleFunc("/add", func(response http.ResponseWriter, _ *http.Request) {
		if backup := os.Getenv("BACKUP"); backup != "" {
			must(http.Get("http://" + backup + "/add")).Body.Close()
		}
		lock.Lock()
		defer lock.Unlock()
		must(must(log.WriteString("+")), log.Sync())
	})
	http.HandleFunc("/count", func(response http.ResponseWriter, _ *http.Request) {
		fmt.Fprintf(response, "%s", must(exec.Command("wc", "-c", log.Name()).Output()))
	})
	stopped, _ := signal.NotifyContext(context.Background(), syscall.SIGTERM)
	server := &http.Server{}
	go server.ListenAndServe()
	<-stopped.Done()
	server.Shutdown(context.Background())
	fmt.Println("stopped")
}
