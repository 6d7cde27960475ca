package io.convoy.engine.kafka.applications;

import io.convoy.engine.kafka.clients.ProducerTrace;
import io.convoy.engine.kafka.connection.LogReader;
import io.convoy.engine.kafka.model.ConsumptionSnapshot;
import io.convoy.engine.kafka.model.GroupState;
import io.convoy.engine.kafka.model.PartitionId;
import io.convoy.engine.kafka.model.TopicDefinition;
import io.convoy.engine.kafka.offsets.GroupMove;
import io.convoy.engine.kafka.offsets.MirrorRoute;
import io.convoy.engine.kafka.services.ServiceCluster;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** The two clusters of a migration, during one poll. Each is named after its datacenter. */
interface ClusterPair {

    List<TopicDefinition> listTopics(String datacenter);

    Map<String, String> readTopicIds(String datacenter);

    /** Returns the same snapshot throughout the poll. */
    ConsumptionSnapshot readConsumption(String datacenter);

    /** Reads the groups again, with the offsets that this poll has committed. */
    List<GroupState> readCurrentGroups(String datacenter);

    /** Lists the idempotent and transactional producers, if the brokers show them. The list is the same throughout the poll. */
    List<ProducerTrace> listProducers(String datacenter);

    LogReader openLogs(String datacenter);

    /** Returns the offset in each partition before which no transaction is open. */
    Map<PartitionId, Long> readStableOffsets(String datacenter);

    ServiceCluster.Factory openServices();

    /** Returns the offset up to which MirrorMaker has copied each partition. */
    Function<PartitionId, Optional<Long>> readCopiedOffsets(String source, String destination);

    /** Restarts MirrorMaker if necessary, and describes why it does not copy. */
    Optional<String> keepMirrorRunning();

    /** Lets clients write to the released topics in the destination. */
    void releaseWriteGrants();

    Map<String, GroupMove> moveOffsets(MirrorRoute route, Set<String> groups, boolean isReturning);
}
