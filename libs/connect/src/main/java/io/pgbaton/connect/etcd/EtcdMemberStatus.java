package io.pgbaton.connect.etcd;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.StatusRequest;
import io.etcd.jetcd.api.StatusResponse;
import io.pgbaton.cluster.access.ServerAddress;
import io.pgbaton.cluster.store.StoreMember;
import io.pgbaton.cluster.tls.TlsFiles;
import io.pgbaton.connect.http.BoundedHttp;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Collects the status that each etcd member reports through Maintenance.Status. Alarms appear there
 * as text, such as {@code memberID:10276657743932975437 alarm:NOSPACE}, and each member reports the
 * alarms of all members (see etcd's server/etcdserver/api/v3rpc/maintenance.go).
 */
final class EtcdMemberStatus implements AutoCloseable {

    private static final Logger LOG = Logger.getLogger(EtcdMemberStatus.class);
    private static final String NO_SPACE = "NOSPACE";
    private static final String CORRUPT = "CORRUPT";
    private static final Pattern ALARM = Pattern.compile("memberID:(\\d+) alarm:(\\w+)");

    /**
     * The numbers of fields that the client library does not know ({@code StatusResponse} in etcd's
     * rpc.proto).
     */
    private static final int ERRORS_FIELD = 8;

    private static final int LEARNER_FIELD = 10;

    /** The field number of {@code dbSizeQuota}, which exists in etcd 3.6 and later. */
    private static final int QUOTA_FIELD = 12;

    /**
     * Matches the storage quota in etcd's metrics, the only place where versions before 3.6 report
     * it.
     */
    private static final Pattern QUOTA_METRIC =
            Pattern.compile("(?m)^etcd_server_quota_backend_bytes (\\S+)$");

    /**
     * The time for which a member's storage quota is cached. The quota changes only when the member
     * restarts.
     */
    private static final Duration QUOTA_VALIDITY = Duration.ofMinutes(1);

    private static final Duration VALIDITY = Duration.ofSeconds(3);
    private static final Duration METRICS = Duration.ofSeconds(2);

    private final EtcdMembers members;
    private final TlsFiles tls;
    private final EtcdTimings timings;
    private final Map<String, Quota> quotas = new ConcurrentHashMap<>();
    private @Nullable BoundedHttp http;
    private @Nullable Known known;

    /**
     * A member's cached storage quota.
     *
     * @param at the time at which it was requested, in nanoseconds of the monotonic clock
     */
    private record Quota(long bytes, long at) {}

    private record Known(List<StoreMember> members, long at) {}

    EtcdMemberStatus(EtcdMembers members, TlsFiles tls, EtcdTimings timings) {
        this.members = members;
        this.tls = tls;
        this.timings = timings;
    }

    /**
     * Returns the status of the members that respond, and the alarms of those that do not. The
     * result is cached briefly, so that many callers share one round of requests.
     */
    synchronized List<StoreMember> fetchStatuses() {
        Known last = known;
        long now = System.nanoTime();
        if (last == null || now - last.at() >= VALIDITY.toNanos()) {
            last = new Known(ask(), now);
            known = last;
        }
        return last.members();
    }

    private List<StoreMember> ask() {
        Map<EtcdMember, CompletableFuture<StatusResponse>> asked = new LinkedHashMap<>();
        for (EtcdMember member : members.all()) {
            asked.put(
                    member,
                    member.call(
                            MaintenanceGrpc.getStatusMethod(), StatusRequest.getDefaultInstance()));
        }
        Map<EtcdMember, StatusResponse> reported = new LinkedHashMap<>();
        Set<String> alarms = new HashSet<>();
        asked.forEach((member, answer) -> {
            StatusResponse status = answered(answer);
            if (status != null) {
                reported.put(member, status);
                alarms.addAll(alarms(status));
            }
        });
        List<StoreMember> found = new ArrayList<>();
        reported.forEach((member, status) -> found.add(condition(member, status, alarms)));
        found.addAll(unresponsiveMembers(alarms));
        return found;
    }

    /**
     * Returns an entry for each remaining alarm. These alarms belong to members that did not
     * respond, which are named by their hexadecimal ID, as in etcdctl.
     */
    private static List<StoreMember> unresponsiveMembers(Set<String> alarms) {
        return alarms.stream()
                .map(alarm -> alarm.split(" ", 2))
                .map(alarm ->
                        new StoreMember(
                                Long.toHexString(Long.parseUnsignedLong(alarm[0])),
                                0,
                                0,
                                false,
                                alarm[1].equals(NO_SPACE),
                                alarm[1].equals(CORRUPT)))
                .toList();
    }

    private StoreMember condition(EtcdMember member, StatusResponse status, Set<String> alarms) {
        String id = Long.toUnsignedString(status.getHeader().getMemberId());
        return new StoreMember(
                member.toString(),
                status.getDbSize(),
                quota(member, status),
                number(status, LEARNER_FIELD) != 0,
                alarms.remove(id + " " + NO_SPACE),
                alarms.remove(id + " " + CORRUPT));
    }

    /**
     * Returns the alarms in a status response, each as member ID and type, such as
     * "10276657743932975437 NOSPACE".
     */
    static Set<String> alarms(StatusResponse status) {
        Set<String> alarms = new HashSet<>();
        for (ByteString error :
                status.getUnknownFields().getField(ERRORS_FIELD).getLengthDelimitedList()) {
            Matcher alarm = ALARM.matcher(error.toStringUtf8());
            if (alarm.find()) {
                alarms.add(alarm.group(1) + " " + alarm.group(2));
            }
        }
        return alarms;
    }

    /**
     * Returns the value of a numeric field, or 0 if it is absent, as is usual in Protocol Buffers.
     */
    private static long number(StatusResponse status, int field) {
        List<Long> values = status.getUnknownFields().getField(field).getVarintList();
        return values.isEmpty() ? 0 : values.getLast();
    }

    private long quota(EtcdMember member, StatusResponse status) {
        long quota = number(status, QUOTA_FIELD);
        if (quota != 0) {
            return quota;
        }
        String name = member.toString();
        long now = System.nanoTime();
        Quota reported = quotas.getOrDefault(name, new Quota(0, now - QUOTA_VALIDITY.toNanos()));
        if (now - reported.at() >= QUOTA_VALIDITY.toNanos()) {
            quotas.put(name, new Quota(reported.bytes(), now));
            fetchQuotaAsync(member.endpoint(), name, now);
        }
        return reported.bytes();
    }

    /**
     * Fetches a member's storage quota from its metrics in the background. The next status check
     * uses the result.
     */
    private void fetchQuotaAsync(Endpoint endpoint, String name, long now) {
        ServerAddress metrics =
                ServerAddress.parseHttp(
                        (endpoint.tls() ? "https://" : "http://") + endpoint + "/metrics");
        http().send(metrics, request -> request, METRICS)
                .thenApply(answer -> quota(new String(answer.body(), StandardCharsets.UTF_8)))
                .whenComplete((bytes, failure) -> {
                    if (failure == null) {
                        quotas.put(name, new Quota(bytes, now));
                    } else {
                        LOG.debugf(
                                "cannot read the storage quota of an etcd member member=%s cause=%s",
                                name, failure);
                    }
                });
    }

    /** Returns the storage quota found in the text of etcd's metrics, or 0 if it is absent. */
    static long quota(String metrics) {
        Matcher found = QUOTA_METRIC.matcher(metrics);
        return found.find() ? (long) Double.parseDouble(found.group(1)) : 0;
    }

    private synchronized BoundedHttp http() {
        BoundedHttp opened = http;
        if (opened == null) {
            opened = new BoundedHttp(tls.context(), timings.connect());
            http = opened;
        }
        return opened;
    }

    private @Nullable StatusResponse answered(CompletableFuture<StatusResponse> answer) {
        try {
            return answer.get(timings.budget().toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            LOG.debugf("cannot read the status of an etcd member cause=%s", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return null;
    }

    @Override
    public synchronized void close() {
        if (http != null) {
            http.close();
        }
    }
}
