// Copies orders to payments with kafka-go.
//
// Claim: at least once, by committing each order after its payment is acknowledged. The documentation describes these
// steps without naming the guarantee. The Writer has no transactions, so a fault may duplicate a payment.
// https://github.com/segmentio/kafka-go#explicit-commits
//
// A session timeout of 6 s keeps test runs short.
package main

import (
	"context"
	"log"
	"os"
	"os/signal"
	"strings"
	"syscall"
	"time"

	"github.com/segmentio/kafka-go"
)

func main() {
	running, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	// Any error ends the process, because a later commit would also cover the order that failed.
	if err := run(running); running.Err() == nil {
		log.Fatal(err)
	}
}

func run(ctx context.Context) error {
	brokers := strings.Split(os.Getenv("KAFKA_BOOTSTRAP_SERVERS"), ",")
	reader := kafka.NewReader(kafka.ReaderConfig{
		Brokers:           brokers,
		GroupID:           "payments",
		Topic:             "orders",
		MaxWait:           500 * time.Millisecond, // a rebalance and Close wait for the current fetch
		SessionTimeout:    6 * time.Second,
		HeartbeatInterval: time.Second,
		ErrorLogger:       log.Default(),
	})
	defer reader.Close()
	writer := &kafka.Writer{
		Addr:         kafka.TCP(brokers...),
		Topic:        "payments",
		Balancer:     kafka.Murmur2Balancer{}, // the default ignores the key
		RequiredAcks: kafka.RequireAll,        // the default waits for no acknowledgement
		BatchSize:    1,                       // the default waits a second for more messages
		ErrorLogger:  log.Default(),
	}
	defer writer.Close()
	for {
		order, err := reader.FetchMessage(ctx)
		if err != nil {
			return err
		}
		if err := writer.WriteMessages(ctx, kafka.Message{Key: order.Key, Value: order.Value}); err != nil {
			return err
		}
		if err := reader.CommitMessages(ctx, order); err != nil {
			return err
		}
	}
}
