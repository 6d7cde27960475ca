package org.apache.kafka.common.memory;

import java.nio.ByteBuffer;

/**
 * Stands in for the interface of the same name in kafka-clients, whose {@code NONE} reserves as many bytes as an answer announces:
 * see {@code docs/decisions/0016-a-limit-for-kafkas-answers.md}.
 */
public interface MemoryPool {

    /** What every client reads its answers into, those of a login too. */
    MemoryPool NONE = new AnswerMemory(Math.min(Runtime.getRuntime().maxMemory() / 8, 512 << 20));

    ByteBuffer tryAllocate(int bytes);

    void release(ByteBuffer buffer);

    long size();

    long availableMemory();

    boolean isOutOfMemory();
}
