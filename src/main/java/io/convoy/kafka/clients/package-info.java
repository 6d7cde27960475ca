/** Reads the clients of a cluster from groups, partitions and JMX. Begin with {@link ClientSampler} or {@link ClientSurvey}. */
@NullMarked
package io.convoy.kafka.clients;

import org.jspecify.annotations.NullMarked;
