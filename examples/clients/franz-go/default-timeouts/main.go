// Copies orders to payments at least once, with all of franz-go's default timeouts.
// It is built in the module of examples/clients/franz-go.
package main

import (
	"context"
	"log"
	"os"
	"strings"

	"github.com/twmb/franz-go/pkg/kgo"
)

func main() {
	ctx := context.Background()
	client, err := kgo.NewClient(kgo.SeedBrokers(strings.Split(os.Getenv("KAFKA_BOOTSTRAP_SERVERS"), ",")...),
		kgo.ConsumerGroup("payments"), kgo.ConsumeTopics("orders"), kgo.DisableAutoCommit())
	if err != nil {
		log.Fatal(err)
	}
	for {
		orders := client.PollFetches(ctx).Records()
		var payments []*kgo.Record
		for _, order := range orders {
			payments = append(payments, &kgo.Record{Topic: "payments", Key: order.Key, Value: order.Value})
		}
		if err := client.ProduceSync(ctx, payments...).FirstErr(); err != nil {
			log.Fatal(err)
		}
		if err := client.CommitRecords(ctx, orders...); err != nil {
			log.Print("cannot commit: ", err)
		}
	}
}
