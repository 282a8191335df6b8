// Command echo is a sample application that responds to HTTP requests on port 8080 with its node's name ($NODE_NAME).
// After SIGTERM it keeps serving for three seconds, until the load balancer has stopped sending it traffic.
package main

import (
	"fmt"
	"net/http"
	"os"
	"os/signal"
	"syscall"
	"time"
)

const grace = 3 * time.Second

func main() {
	ends := make(chan os.Signal, 1)
	signal.Notify(ends, syscall.SIGINT, syscall.SIGTERM)
	node := os.Getenv("NODE_NAME")
	go func() {
		err := http.ListenAndServe(":8080", http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
			fmt.Fprint(w, node)
		}))
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}()
	<-ends
	time.Sleep(grace)
}
