package io.convoy.api.plans;

import java.util.List;

/**
 * Who uses a cluster at this moment.
 *
 * @param known false where Convoy cannot reach the cluster, or cannot ask clusters of its kind
 * @param clients one line each
 */
public record ClientsBody(String cluster, boolean known, List<String> clients) {

    public ClientsBody {
        clients = List.copyOf(clients);
    }
}
