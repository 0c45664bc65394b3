package io.pgbaton.lab.command;

import io.pgbaton.lab.Lab;
import io.pgbaton.lab.cluster.SwitchoverOrder;
import io.pgbaton.lab.drill.LostRegion;
import java.util.Locale;

/** The failures that a benchmark can inject, and how the lab is repaired after each. */
enum BenchFailure {
    KILLED("the primary's processes are killed, so its port refuses connections"),
    SILENT("all packets from and to the primary's host are dropped"),
    POWER_LOSS("all packets from and to the primary's host are dropped, then it is killed"),
    FROZEN("the primary's processes are suspended, while its kernel still accepts packets"),
    REGION_LOST("all packets from and to the primary's region are dropped"),
    SWITCHOVER("none, a planned switchover is requested");

    private final String description;

    BenchFailure(String description) {
        this.description = description;
    }

    /** Returns the name used in the JSON file, such as {@code power-loss}. */
    String key() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    String description() {
        return description;
    }

    void inject(Lab lab, String primary) {
        switch (this) {
            case KILLED -> lab.kill(primary);
            case SILENT -> lab.cut(primary);
            case POWER_LOSS -> {
                lab.cut(primary);
                lab.kill(primary);
            }
            case FROZEN -> lab.freeze(primary);
            case REGION_LOST -> LostRegion.cut(lab, primary);
            case SWITCHOVER -> SwitchoverOrder.submit(lab, primary);
        }
    }

    /**
     * Ends the failure. A killed host boots, and the failover manager itself restarts an old
     * primary that is still running.
     */
    void repair(Lab lab, BenchedManager manager, String old) {
        switch (this) {
            case KILLED -> manager.boot(lab, old);
            case SILENT -> lab.heal(old);
            case POWER_LOSS -> {
                lab.heal(old);
                manager.boot(lab, old);
            }
            case FROZEN -> lab.thaw(old);
            case REGION_LOST -> LostRegion.heal(lab, old);
            case SWITCHOVER -> {}
        }
    }
}
