package io.convoy.kafka.planning;

import io.convoy.kafka.client.KafkaConnections;
import io.convoy.plan.review.Planner;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;

/** Produces the planners of the two-cluster strategies as CDI beans. */
@Singleton
final class TwoClusterPlanners {

    private final KafkaSurvey survey;

    TwoClusterPlanners(KafkaConnections links) {
        this.survey = KafkaSurvey.ofTwoClusters(links);
    }

    @Produces
    @Singleton
    Planner drainOut() {
        return TwoClusterPlanner.drainOut(survey);
    }

    @Produces
    @Singleton
    Planner mirrorMaker() {
        return TwoClusterPlanner.mirrorMaker(survey);
    }
}
