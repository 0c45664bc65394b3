package io.pgbaton.operator.authority;

import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.pgbaton.operator.adapter.KubernetesObjects;
import io.pgbaton.operator.objects.Installation;
import io.pgbaton.operator.pki.Authority;
import io.pgbaton.operator.resource.NotAccepted;
import io.pgbaton.operator.status.Finding;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Maintains the CA and the control plane's certificates. It never replaces a CA that is in use
 * without a request. One thread calls {@link #maintain}; any may read the result.
 */
public final class AuthorityKeeper {

    private static final Logger LOG = Logger.getLogger(AuthorityKeeper.class);
    private static final String SECRET = "pgbaton-authority";

    /** The annotation of the operator's Deployment that requests a step of a replacement. */
    private static final String REQUEST = "pgbaton.io/authority";

    private static final String NEW = "new";
    private static final String SWITCH = "switch";

    private final KubernetesObjects objects;
    private final Installation installation;
    private final ControlPlaneCertificates certificates;
    private final Replacement replacement;
    private volatile @Nullable Authority authority;
    private volatile @Nullable NotAccepted problem;
    private volatile @Nullable Finding progress;

    public AuthorityKeeper(KubernetesObjects objects, Installation installation) {
        this.objects = objects;
        this.installation = installation;
        this.certificates = new ControlPlaneCertificates(objects, installation);
        this.replacement =
                new Replacement(new CertificateUsers(objects, installation), command(SWITCH));
    }

    /**
     * Returns the CA.
     *
     * @throws NotAccepted if its Secret is missing or unusable
     */
    public Authority current() {
        NotAccepted known = problem;
        if (known != null) {
            throw known;
        }
        return Objects.requireNonNull(authority);
    }

    /** Returns a value that changes whenever the clusters' certificates must. */
    public String version() {
        Authority known = authority;
        return known == null || problem != null ? "" : known.step() + known.trusted();
    }

    /** Returns the condition Progressing while the CA is being replaced. */
    public Optional<Finding> progress() {
        return Optional.ofNullable(progress);
    }

    /** Returns whether the CA is usable, and is not being replaced. */
    public boolean isSettled() {
        Authority known = authority;
        return problem == null && known != null && known.step() == Authority.Step.DONE;
    }

    /** Creates or renews the CA and the certificates, and advances a replacement. */
    public void maintain(Instant now) {
        Optional<Deployment> operator =
                Optional.ofNullable(
                        objects.client()
                                .apps()
                                .deployments()
                                .inNamespace(installation.namespace())
                                .withName("operator")
                                .get());
        String request =
                operator.map(found -> found.getMetadata().getAnnotations().get(REQUEST)).orElse("");
        try {
            Authority stored =
                    Authority.of(
                            objects.updateSecret(
                                    installation.metadata(SECRET),
                                    files ->
                                            (request.equals(NEW)
                                                            ? requested(files, now)
                                                            : inUse(files, now))
                                                    .files()),
                            now);
            certificates.issue(stored, now);
            authority = stored;
            problem = null;
            // A request for the switch waits until everything trusts the new CA.
            boolean switching = request.equals(SWITCH) && stored.step() == Authority.Step.TRUST;
            if (!request.isEmpty() && !switching) {
                operator.ifPresent(found -> remove(found, request, stored, now));
            }
            advance(stored, switching, now);
        } catch (NotAccepted e) {
            if (problem == null) {
                LOG.errorf("no certificate can be issued cause=%s", e.getMessage());
            }
            problem = e;
            progress = null;
        }
    }

    private void advance(Authority stored, boolean switching, Instant now) {
        if (stored.step() == Authority.Step.DONE) {
            progress = null;
            return;
        }
        Optional<Finding> waiting = replacement.waitsFor(stored, switching, now);
        if (waiting.isEmpty()) {
            LOG.infof("completed a step of replacing the CA step=%s", stored.step());
            objects.updateSecret(installation.metadata(SECRET), _ -> stored.atNextStep().files());
        }
        progress = waiting.orElse(Replacement.waiting("the next step"));
    }

    private void remove(Deployment operator, String request, Authority stored, Instant now) {
        if (!request.equals(NEW)
                && !(request.equals(SWITCH) && stored.step() != Authority.Step.DONE)) {
            objects.report(
                    operator,
                    true,
                    "InvalidRequest",
                    "%s=%s was ignored; set it to %s first, and then to %s"
                            .formatted(REQUEST, request, NEW, SWITCH),
                    now);
        }
        objects.annotate(operator, REQUEST, null);
    }

    /** Returns a new CA, unless a replacement has begun. */
    private Authority requested(Map<String, String> files, Instant now) {
        try {
            Authority stored = Authority.of(files, now);
            if (stored.step() != Authority.Step.DONE) {
                return stored;
            }
        } catch (IllegalArgumentException damaged) {
            // A damaged CA is replaced like a missing one.
        }
        return Authority.replacing(certificates.trusted().stream().findFirst().orElse(""), now);
    }

    /**
     * etcd reads its CAs only when it starts, so it would reject every certificate of another one.
     */
    private Authority inUse(Map<String, String> files, Instant now) {
        List<String> trusted = certificates.trusted();
        if (files.isEmpty() && (!trusted.isEmpty() || certificates.etcdRuns())) {
            throw unusable("is missing, but its CA is still in use");
        }
        Authority stored;
        try {
            stored = Authority.of(files, now);
        } catch (IllegalArgumentException e) {
            throw unusable("is damaged: " + e.getMessage());
        }
        if (stored.step() == Authority.Step.DONE
                && !trusted.isEmpty()
                && trusted.stream().noneMatch(stored::hasKeyOf)) {
            throw unusable("has another CA than the one that is in use");
        }
        return stored;
    }

    private NotAccepted unusable(String why) {
        return new NotAccepted(
                "AuthorityMissing",
                "Secret %s/%s %s; restore it from a backup, or begin to replace the CA (docs/operate/kubernetes-secrets.md): %s"
                        .formatted(installation.namespace(), SECRET, why, command(NEW)));
    }

    private String command(String request) {
        return "kubectl -n %s annotate --overwrite deploy/operator %s=%s"
                .formatted(installation.namespace(), REQUEST, request);
    }
}
