package io.pgbaton.operator.cluster;

import io.pgbaton.operator.adapter.KubernetesObjects;
import io.pgbaton.operator.objects.Blueprint;
import io.pgbaton.operator.objects.ConfigFiles;
import io.pgbaton.operator.postgres.PoolRules;
import io.pgbaton.operator.resource.NotAccepted;

/**
 * Keeps an upgrade from 0.7.0, whose pools admitted every address, from locking clients out
 * unasked.
 */
final class PoolRulesConsent {

    private static final String ANNOTATION = "pgbaton.io/restrict-pools";

    private PoolRulesConsent() {}

    /**
     * Call this before the ConfigMaps are written.
     *
     * @throws NotAccepted if the pools would begin to apply address rules, and the user has not
     *     agreed
     */
    static void require(KubernetesObjects objects, Blueprint blueprint) {
        if (PoolRules.restrictAddresses(blueprint.spec())
                && blueprint.resource().annotation(ANNOTATION).isEmpty()
                && objects.findOwn(ConfigFiles.pgbouncer(blueprint))
                        .filter(stored -> !stored.getData().containsKey(ConfigFiles.RULES))
                        .isPresent()) {
            throw new NotAccepted(
                    "ConfirmationRequired",
                    "the pools will apply spec.pgHba to the addresses of their clients; make its rules cover these clients, and then run: kubectl annotate batoncluster %s %s=yes"
                            .formatted(blueprint.names().name(), ANNOTATION));
        }
    }
}
