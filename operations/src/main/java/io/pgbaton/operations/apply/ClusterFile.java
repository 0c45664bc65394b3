package io.pgbaton.operations.apply;

import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.ClusterSpecReader;
import io.pgbaton.cluster.spec.PlainText;
import io.pgbaton.cluster.spec.SiteText;
import io.pgbaton.cluster.spec.Sites;
import io.pgbaton.cluster.store.ClusterSnapshot;
import io.pgbaton.cluster.store.Store;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The text of a cluster file that somebody wants in force. This is the only way for one into the
 * store: {@link #check} keeps, among other things, the nodes declared that a recovery needs
 * (docs/failover.md, I3).
 */
public final class ClusterFile {

    private final String yaml;
    private final ClusterSpec spec;
    private final @Nullable ToolFile tool;
    private final @Nullable String site;

    private ClusterFile(
            String yaml, ClusterSpec spec, @Nullable ToolFile tool, @Nullable String site) {
        this.site = site;
        this.yaml = yaml;
        this.spec = spec;
        this.tool = tool;
    }

    /**
     * Reads it.
     *
     * @param source what the file is called in messages
     * @throws io.pgbaton.cluster.spec.InvalidSpec with everything that is wrong with it
     */
    public static ClusterFile read(String yaml, String source) {
        PlainText<ClusterSpec> plain =
                PlainText.read(yaml, text -> ClusterSpecReader.read(text, source));
        return new ClusterFile(plain.yaml(), plain.spec(), null, null);
    }

    /**
     * This file as a tool applies it, again and again: only what it has changed in its file since
     * the last time is to be changed, and what others have set meanwhile stays.
     *
     * @param name the tool's: lower-case letters, digits and hyphens
     */
    public ClusterFile by(String name) {
        return new ClusterFile(yaml, spec, new ToolFile(name, yaml), site);
    }

    /** This file for the etcd of one of its sites; that is said once, and remembered there. */
    public ClusterFile at(String name) {
        return new ClusterFile(yaml, spec, tool, name);
    }

    /** What it declares. */
    public ClusterSpec spec() {
        return spec;
    }

    String yaml() {
        return yaml;
    }

    /** Whose it is; empty where a person applies it. */
    Optional<ToolFile> tool() {
        return Optional.ofNullable(tool);
    }

    /**
     * Holds it against what the store knows, and writes nothing.
     *
     * @param recover the cluster's name, as a person has typed it for consent that the cluster goes
     *     on by what its nodes have on record, where etcd has lost that; null: no consent
     * @throws io.pgbaton.cluster.spec.InvalidSpec when a tool's file does not fit what others set
     */
    public Checked check(Store store, @Nullable String recover) {
        ClusterSnapshot keys = ClusterSnapshot.read(store, spec.name());
        if (tool == null) {
            return placed(store, keys, recover);
        }
        ToolChanges.Merged merged = tool.merged(keys);
        if (!merged.conflicts().isEmpty()) {
            return new Refused(
                    "cluster %s is left as it is: %s and others have set the same to different values; write into its file what is in force, or apply the file's value by hand:"
                            .formatted(spec.name(), tool.tool()),
                    merged.conflicts());
        }
        ClusterSpec whole =
                merged.yaml().equals(yaml)
                        ? spec
                        : ClusterSpecReader.read(
                                merged.yaml(), "the file with what others have set");
        return new ClusterFile(merged.yaml(), whole, tool, site).placed(store, keys, recover);
    }

    /** A file with sites is checked, and stored, as one of them sees it. */
    private Checked placed(Store store, ClusterSnapshot keys, @Nullable String recover) {
        Sites sites = spec.sites();
        if (sites == null) {
            return site == null
                    ? check(store, keys, recover)
                    : new Refused(
                            "the file of %s has no spec.sites; add that, or leave --site out"
                                    .formatted(spec.name()),
                            List.of());
        }
        String here =
                site != null
                        ? site
                        : keys.declared()
                                .readable()
                                .map(ClusterSpec::sites)
                                .map(Sites::here)
                                .orElse("");
        if (!List.of(sites.first(), sites.second()).contains(here)) {
            return new Refused(
                    "cluster %s has two sites, each with its own etcd; say whose this is: --site %s or --site %s"
                            .formatted(spec.name(), sites.first(), sites.second()),
                    List.of());
        }
        String text = SiteText.at(yaml, here);
        return new ClusterFile(
                        text, ClusterSpecReader.read(text, "the file for site " + here), tool, here)
                .check(store, keys, recover);
    }

    private Checked check(Store store, ClusterSnapshot keys, @Nullable String recover) {
        RecoveryConsent consent = new RecoveryConsent(recover);
        Optional<Refused> refused = consent.check(spec, keys);
        if (refused.isPresent()) {
            return refused.get();
        }
        Admitted admitted = new Admitted(store, this, keys, consent);
        boolean adopted = admitted.adopted();
        ClusterSpec before = adopted ? admitted.before().orElse(null) : null;
        refused = new Admission(store).check(spec, before, keys, adopted);
        return refused.isPresent() ? refused.get() : admitted;
    }
}
