package io.pgbaton.lab.distance;

import java.util.Locale;

/**
 * A simulated region. The hosts of each kind are assigned round-robin: the first to region 1, the
 * second to 2, the third to 3, and the fourth to 1 again.
 *
 * @param number 1 to 3
 */
public record Region(int number) {

    /** The number of regions. */
    public static final int COUNT = 3;

    /** Returns a host's region, from the last character of its name, as in pg2 or monitor-b. */
    public static Region of(String host) {
        char last = host.toLowerCase(Locale.ROOT).charAt(host.length() - 1);
        int index = last >= 'a' ? last - 'a' : last - '1';
        return new Region(Math.floorMod(index, COUNT) + 1);
    }

    @Override
    public String toString() {
        return "region " + number;
    }
}
