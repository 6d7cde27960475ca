// Command gocql writes and reads until SIGTERM, and appends each acknowledged id to a ledger.
//
// Usage: gocql POLICY ADDRESS DATACENTER LEDGER
//
// POLICY is "filtered" (a local datacenter and a host filter), "local" (no host filter) or "default" (neither; it only reads).
package main

import (
	"context"
	"errors"
	"fmt"
	"log"
	"math/rand"
	"os"
	"os/signal"
	"syscall"
	"time"

	"github.com/gocql/gocql"
)

// oldRows is the number of rows that shop.py wrote before the move.
const oldRows = 500

// attempts is how often a request is sent if the server times it out.
const attempts = 5

func main() {
	policy, address, datacenter, ledgerPath := os.Args[1], os.Args[2], os.Args[3], os.Args[4]
	running, stop := signal.NotifyContext(context.Background(), syscall.SIGTERM)
	defer stop()

	cluster := gocql.NewCluster(address)
	cluster.Authenticator = gocql.PasswordAuthenticator{Username: "shop", Password: "shop-secret"}
	cluster.Consistency = gocql.LocalQuorum
	request := writeAndRead
	if policy == "default" {
		request = read
		// The default of a minute would only make the test longer.
		cluster.ReconnectInterval = time.Second
	} else {
		cluster.PoolConfig.HostSelectionPolicy = gocql.TokenAwareHostPolicy(gocql.DCAwareRoundRobinPolicy(datacenter))
	}
	if policy == "filtered" {
		cluster.HostFilter = gocql.DataCentreHostFilter(datacenter)
	}
	cluster.Timeout, cluster.ConnectTimeout = 30*time.Second, 30*time.Second
	session, err := cluster.CreateSession()
	if err != nil {
		log.Fatal("FAILED ", err)
	}
	defer session.Close()

	ledger, err := os.OpenFile(ledgerPath, os.O_APPEND|os.O_CREATE|os.O_WRONLY, 0o644)
	if err != nil {
		log.Fatal("FAILED ", err)
	}
	defer ledger.Close()

	for running.Err() == nil {
		if err := request(session, ledger); err != nil {
			fmt.Println("FAILED", err)
		}
		time.Sleep(250 * time.Millisecond)
	}
}

// executePatiently repeats a request that the server timed out, because a busy machine can stall a replica for seconds.
func executePatiently(request func() error) error {
	var writeTimeout *gocql.RequestErrWriteTimeout
	var readTimeout *gocql.RequestErrReadTimeout
	for attempt := 1; ; attempt++ {
		err := request()
		timedOut := errors.As(err, &writeTimeout) || errors.As(err, &readTimeout)
		if !timedOut || attempt == attempts {
			return err
		}
		fmt.Println("REPEATED", err)
	}
}

func writeAndRead(session *gocql.Session, ledger *os.File) error {
	key := "gocql-" + gocql.TimeUUID().String()
	insert := session.Query("INSERT INTO shop.orders (id, item) VALUES (?, ?)", key, "item of "+key)
	if err := executePatiently(insert.Exec); err != nil {
		return err
	}
	if _, err := fmt.Fprintln(ledger, key); err != nil {
		return err
	}
	return read(session, ledger)
}

func read(session *gocql.Session, _ *os.File) error {
	var item string
	oldKey := fmt.Sprintf("old-%d", rand.Intn(oldRows))
	err := executePatiently(func() error {
		return session.Query("SELECT item FROM shop.orders WHERE id = ?", oldKey).Scan(&item)
	})
	if errors.Is(err, gocql.ErrNotFound) {
		fmt.Println("MISSING", oldKey)
		return nil
	}
	return err
}
