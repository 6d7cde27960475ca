package io.convoy.cli.demo;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/** Writes consecutive numbers to a topic in transactions, and aborts every third one. Number n goes to partition n % 2. */
final class NumberProducer implements AutoCloseable {

    static final int PARTITIONS = 2;
    private static final int BATCH = 7;
    private static final Duration PAUSE = Duration.ofMillis(700);

    private final String topic;
    private final AtomicInteger committed = new AtomicInteger();
    private final Semaphore stopSignal = new Semaphore(0);
    private Future<?> work = CompletableFuture.completedFuture(0);

    NumberProducer(String topic) {
        this.topic = topic;
    }

    /** Starts writing, at full speed until the topic has {@code backlog} numbers. */
    void start(String servers, int backlog) {
        stopSignal.drainPermits();
        FutureTask<Integer> task = new FutureTask<>(() -> produce(servers, backlog));
        work = task;
        new Thread(task, "producer-" + topic).start();
    }

    private int produce(String servers, int backlog) throws InterruptedException {
        try (Producer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", servers, "transactional.id", topic),
                new StringSerializer(),
                new StringSerializer())) {
            producer.initTransactions();
            for (int round = 0;
                    round == 0 || count() < backlog || !stopSignal.tryAcquire(PAUSE.toMillis(), TimeUnit.MILLISECONDS);
                    round++) {
                boolean isAborted = round % 3 == 1;
                int end = count() + (count() < backlog && !isAborted ? backlog / 10 : BATCH);
                producer.beginTransaction();
                for (int number = count(); number < end; number++) {
                    var unused = producer.send(
                            new ProducerRecord<>(topic, number % PARTITIONS, null, String.valueOf(number)));
                }
                producer.flush();
                if (isAborted) {
                    producer.abortTransaction();
                } else {
                    producer.commitTransaction();
                    committed.set(end);
                }
            }
        }
        return count();
    }

    void stop() throws InterruptedException, ExecutionException {
        stopSignal.release();
        work.get();
    }

    int count() {
        return committed.get();
    }

    @Override
    public void close() {
        work.cancel(true);
    }
}
