package io.pgbaton.operations.apply;

import io.pgbaton.cluster.spec.ClusterSpec;
import io.pgbaton.cluster.spec.ClusterSpecReader;
import io.pgbaton.cluster.spec.NormalizedFile;
import io.pgbaton.cluster.spec.SiteText;
import io.pgbaton.cluster.spec.Sites;
import io.pgbaton.cluster.store.ClusterSnapshot;
import io.pgbaton.cluster.store.Store;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A cluster file that is to be applied. Every changed cluster file must be stored through this
 * class, because {@link #check} ensures, among other things, that the nodes which a recovery needs
 * remain declared (docs/design/failover.md, I3).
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
     * Parses and validates a cluster file.
     *
     * @param source the file's name in error messages
     * @throws io.pgbaton.cluster.spec.InvalidSpec with all errors in the file
     */
    public static ClusterFile read(String yaml, String source) {
        NormalizedFile<ClusterSpec> plain =
                NormalizedFile.read(yaml, text -> ClusterSpecReader.read(text, source));
        return new ClusterFile(plain.yaml(), plain.spec(), null, null);
    }

    /**
     * Returns this file as applied by a tool that applies it repeatedly. Only the values that the
     * tool has changed since its last run take effect; values that others have set in the meantime
     * are kept.
     *
     * @param name the tool's name, of lower-case letters, digits and hyphens
     */
    public ClusterFile appliedByTool(String name) {
        return new ClusterFile(yaml, spec, new ToolFile(name, yaml), site);
    }

    /**
     * Returns this file as applied to the etcd of the named site. The site is stored with the file,
     * so it has to be given only once.
     */
    public ClusterFile forSite(String name) {
        return new ClusterFile(yaml, spec, tool, name);
    }

    /** Returns the spec that the file declares. */
    public ClusterSpec spec() {
        return spec;
    }

    /** Returns the text in the form in which it is stored. */
    public String yaml() {
        return yaml;
    }

    /** Returns the tool that applies the file, or empty if an operator applies it by hand. */
    Optional<ToolFile> tool() {
        return Optional.ofNullable(tool);
    }

    /**
     * Checks the file against the state in etcd, without writing anything.
     *
     * @param recover the cluster's name, typed by an operator as consent to continue from the
     *     nodes' own records after etcd has lost data; null for no consent
     * @throws io.pgbaton.cluster.spec.InvalidSpec if a tool's file is invalid once merged with the
     *     values that others have set
     */
    public Checked check(Store store, @Nullable String recover) {
        ClusterSnapshot snapshot = ClusterSnapshot.read(store, spec.name());
        if (tool == null) {
            return checkForLocalSite(store, snapshot, recover);
        }
        ThreeWayMerge.Merged merged = tool.merged(snapshot);
        if (!merged.conflicts().isEmpty()) {
            return new Refused(
                    "cluster %s is left as it is: %s and others have set the same keys to different values; copy the current values into the tool's file, or apply that file's values manually:"
                            .formatted(spec.name(), tool.tool()),
                    merged.conflicts());
        }
        ClusterSpec whole =
                merged.yaml().equals(yaml)
                        ? spec
                        : ClusterSpecReader.read(
                                merged.yaml(), "the file merged with other users' changes");
        return new ClusterFile(merged.yaml(), whole, tool, site)
                .checkForLocalSite(store, snapshot, recover);
    }

    /**
     * Determines the local site of a file with two sites, and checks the file in the form that is
     * stored for that site.
     */
    private Checked checkForLocalSite(
            Store store, ClusterSnapshot snapshot, @Nullable String recover) {
        Sites sites = spec.sites();
        if (sites == null) {
            return site == null
                    ? check(store, snapshot, recover)
                    : new Refused(
                            "the cluster file of %s has no spec.sites; add it, or omit --site"
                                    .formatted(spec.name()),
                            List.of());
        }
        String here =
                site != null
                        ? site
                        : snapshot.declaredFile()
                                .readIfParsable()
                                .map(ClusterSpec::sites)
                                .map(Sites::here)
                                .orElse("");
        if (!List.of(sites.first(), sites.second()).contains(here)) {
            return new Refused(
                    "cluster %s has two sites, each with its own etcd; specify which site this etcd belongs to: --site %s or --site %s"
                            .formatted(spec.name(), sites.first(), sites.second()),
                    List.of());
        }
        String text = SiteText.forSite(yaml, here);
        return new ClusterFile(
                        text, ClusterSpecReader.read(text, "the file for site " + here), tool, here)
                .check(store, snapshot, recover);
    }

    private Checked check(Store store, ClusterSnapshot snapshot, @Nullable String recover) {
        RecoveryConsent consent = new RecoveryConsent(recover);
        Optional<Refused> refused = consent.check(spec, snapshot);
        if (refused.isPresent()) {
            return refused.get();
        }
        Admitted admitted = new Admitted(store, this, snapshot, consent);
        boolean adopted = admitted.adopted();
        ClusterSpec before = adopted ? admitted.previousSpec().orElse(null) : null;
        refused = new Admission(store).check(spec, before, snapshot, adopted);
        return refused.isPresent() ? refused.get() : admitted;
    }
}
