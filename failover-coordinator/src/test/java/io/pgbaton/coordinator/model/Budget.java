package io.pgbaton.coordinator.model;

/**
 * The remaining number of external events of each kind. These limits keep the model's state space
 * finite.
 *
 * @param epochs the highest epoch that a recovery may start; with two sites, each may start as many
 *     epochs as a single site could
 * @param commits client commits
 * @param kills node crashes, at any moment
 * @param leases losses of the decider's lease
 * @param drops broken replication connections, and failures of the link between two sites
 * @param delays waits that time out although they would have succeeded
 * @param rules changes of the quorum rule
 * @param switchovers planned switchovers, including those to the other site
 * @param suspicions suspicions written to etcd, and pool pauses for a baton that has not arrived
 * @param beside the number of standby repairs and fences of stray primaries that a decider may run
 *     concurrently
 */
record Budget(
        int epochs,
        int commits,
        int kills,
        int leases,
        int drops,
        int delays,
        int rules,
        int switchovers,
        int suspicions,
        int beside) {

    private static final int ANY = 9;

    static Budget epochs(int highest) {
        return new Budget(highest, 0, 0, 0, 0, 0, 0, 0, 0, ANY);
    }

    Budget commits(int more) {
        return new Budget(
                epochs, more, kills, leases, drops, delays, rules, switchovers, suspicions, beside);
    }

    Budget kills(int more) {
        return new Budget(
                epochs,
                commits,
                more,
                leases,
                drops,
                delays,
                rules,
                switchovers,
                suspicions,
                beside);
    }

    Budget leases(int more) {
        return new Budget(
                epochs,
                commits,
                kills,
                more,
                drops,
                delays,
                rules,
                switchovers,
                suspicions,
                beside);
    }

    Budget drops(int more) {
        return new Budget(
                epochs,
                commits,
                kills,
                leases,
                more,
                delays,
                rules,
                switchovers,
                suspicions,
                beside);
    }

    Budget delays(int more) {
        return new Budget(
                epochs,
                commits,
                kills,
                leases,
                drops,
                more,
                rules,
                switchovers,
                suspicions,
                beside);
    }

    Budget rules(int more) {
        return new Budget(
                epochs,
                commits,
                kills,
                leases,
                drops,
                delays,
                more,
                switchovers,
                suspicions,
                beside);
    }

    Budget switchovers(int more) {
        return new Budget(
                epochs, commits, kills, leases, drops, delays, rules, more, suspicions, beside);
    }

    Budget suspicions(int more) {
        return new Budget(
                epochs, commits, kills, leases, drops, delays, rules, switchovers, more, beside);
    }

    Budget concurrentRepairs(int most) {
        return new Budget(
                epochs,
                commits,
                kills,
                leases,
                drops,
                delays,
                rules,
                switchovers,
                suspicions,
                most);
    }

    long hash() {
        long h = StateHash.of(epochs, commits);
        h = StateHash.of(h, kills * 64L + leases);
        h = StateHash.of(h, drops * 64L + delays);
        return StateHash.of(h, (rules * 64L + switchovers) * 64L + suspicions);
    }
}
