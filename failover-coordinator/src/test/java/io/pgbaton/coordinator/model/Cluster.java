package io.pgbaton.coordinator.model;

import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.connect.node.Conninfo;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The immutable part of a {@link World}: its setup, its cluster file, and the cache of task
 * executions. With two sites, each site has its own instance.
 */
final class Cluster {

    final WorldSetup setup;
    final ClusterSpec spec;
    final TaskExecution.Cache book;
    final List<String> nodes;

    /** The site's name, or empty if there is only one site. */
    final String site;

    /** The other site, or this one if there is only one. */
    final Cluster remote;

    private final boolean[] home;

    private final Map<String, Integer> byConninfo = new HashMap<>();
    private final Map<Integer, List<ClusterSpec>> files = new HashMap<>();

    Cluster(WorldSetup setup, TaskExecution.Cache book) {
        this(setup, book, setup.sites() ? "a" : "", null);
    }

    private Cluster(
            WorldSetup setup, TaskExecution.Cache book, String site, @Nullable Cluster first) {
        this.setup = setup;
        this.site = site;
        this.spec = setup.sites() ? setup.specAt(site) : setup.spec();
        this.book = book;
        this.nodes = setup.nodes();
        for (ClusterSpec.Node to : spec.allNodes()) {
            for (String from : nodes) {
                byConninfo.put(Conninfo.of(spec, from, to.name()), nodes.indexOf(to.name()));
            }
        }
        this.home = new boolean[nodes.size()];
        spec.nodes().forEach(node -> home[setup.nodes().indexOf(node.name())] = true);
        if (first != null) {
            this.remote = first;
        } else {
            this.remote = setup.sites() ? new Cluster(setup, book, "b", this) : this;
        }
    }

    /** Returns this site, followed by the other one if there is one. */
    List<Cluster> sites() {
        return remote == this ? List.of(this) : List.of(this, remote);
    }

    /** Returns whether a node belongs to this site. */
    boolean has(int node) {
        return home[node];
    }

    /** Returns whether a node belongs to either site. */
    boolean declares(int node) {
        return has(node) || remote.has(node);
    }

    /** Returns the site of a node. */
    Cluster siteOf(int node) {
        return has(node) ? this : remote;
    }

    /**
     * Returns the cluster files that an operator may apply instead of the current one. They require
     * n - 1, n or n + 1 synchronous standbys, and make all nodes promotable, or all but one. With
     * two sites the file never changes.
     */
    List<ClusterSpec> files(int n) {
        return setup.sites() ? List.of(spec) : files.computeIfAbsent(n, this::written);
    }

    private List<ClusterSpec> written(int n) {
        List<ClusterSpec> written = new ArrayList<>();
        for (int asked = Math.max(1, n - 1); asked <= Math.min(n + 1, size() - 1); asked++) {
            written.add(setup.spec(asked, ""));
            if (asked < size() - 1) {
                for (String unwanted : nodes) {
                    written.add(setup.spec(asked, unwanted));
                }
            }
        }
        return written;
    }

    int index(String node) {
        int index = nodes.indexOf(node);
        if (index < 0) {
            throw new IllegalArgumentException("no node " + node);
        }
        return index;
    }

    String name(int node) {
        return nodes.get(node);
    }

    int size() {
        return nodes.size();
    }

    /** Returns the {@code primary_conninfo} with which one node follows another. */
    String conninfo(int from, int to) {
        return Conninfo.of(spec, name(from), name(to));
    }

    /** Returns the node that a {@code primary_conninfo} points to, or -1 if there is none. */
    int target(String conninfo) {
        return conninfo.isEmpty() ? -1 : byConninfo.getOrDefault(conninfo, -1);
    }
}
