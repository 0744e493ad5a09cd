// Calls the URL in API for each request. TIMEOUT is in seconds; without it there is none.
package main

import (
	"io"
	"log"
	"net/http"
	"os"
	"strconv"
	"time"
)

func main() {
	seconds, _ := strconv.Atoi(os.Getenv("TIMEOUT"))
	client := http.Client{Timeout: time.Duration(seconds) * time.Second}
	log.Fatal(http.ListenAndServe(":80", http.HandlerFunc(func(out http.ResponseWriter, _ *http.Request) {
		answer, err := client.Get(os.Getenv("API"))
		if err != nil {
			http.Error(out, err.Error(), http.StatusBadGateway)
			return
		}
		defer answer.Body.Close()
		out.WriteHeader(answer.StatusCode)
		io.Copy(out, answer.Body)
	})))
}
