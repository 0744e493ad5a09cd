// Shows whether Go's scheduler keeps its timers while one goroutine holds the processor.
package main

import (
	"fmt"
	"os"
	"runtime"
	"sync/atomic"
	"syscall"
	"time"
	"unsafe"
)

var done int32

var holders = map[string]func(){
	"idle": func() {},
	"read": func() {
		var ends [2]int
		syscall.Pipe(ends[:])
		syscall.Read(ends[0], make([]byte, 1))
	},
	"futex": func() {
		const waitPrivate = 128
		syscall.Syscall6(syscall.SYS_FUTEX, uintptr(unsafe.Pointer(&done)), waitPrivate, 0, 0, 0, 0)
	},
	"epoll": func() {
		var events [128]syscall.EpollEvent
		poller, _ := syscall.EpollCreate1(0)
		syscall.Syscall6(syscall.SYS_EPOLL_PWAIT, uintptr(poller), uintptr(unsafe.Pointer(&events)), 128, 60000, 0, 0)
	},
	// The calls of a C library that keeps its state in a static variable.
	"libc-epoll": func() {
		const maskBytes = 8
		var ends [2]int
		var events [128]syscall.EpollEvent
		syscall.Pipe(ends[:])
		poller, _ := syscall.EpollCreate1(0)
		interest := syscall.EpollEvent{Events: syscall.EPOLLIN, Fd: int32(uintptr(unsafe.Pointer(&done)))}
		syscall.EpollCtl(poller, syscall.EPOLL_CTL_ADD, ends[0], &interest)
		syscall.Syscall6(syscall.SYS_EPOLL_PWAIT, uintptr(poller), uintptr(unsafe.Pointer(&events)), 128, 60000, 0, maskBytes)
	},
	"spin": func() {
		for atomic.LoadInt32(&done) == 0 {
		}
	},
	"clock": func() {
		for atomic.LoadInt32(&done) == 0 {
			time.Now()
		}
	},
}

func main() {
	if os.Args[1] == "cores" {
		status, _ := os.ReadFile("/proc/self/status")
		fmt.Printf("cores %d\n%s", runtime.NumCPU(), status)
		return
	}
	for range 100 {
		time.Sleep(10 * time.Millisecond)
	}
	go holders[os.Args[1]]()
	began := time.Now()
	time.Sleep(5 * time.Millisecond)
	fmt.Println(time.Since(began).Milliseconds())
}
