package io.pgbaton.connect.etcd;

import io.etcd.jetcd.api.ClusterGrpc;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.Member;
import io.etcd.jetcd.api.MemberListRequest;
import io.etcd.jetcd.api.MemberListResponse;
import io.etcd.jetcd.api.MoveLeaderRequest;
import io.etcd.jetcd.api.StatusRequest;
import io.etcd.jetcd.api.StatusResponse;
import io.pgbaton.cluster.store.StoreUnavailable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jboss.logging.Logger;

/**
 * Transfers etcd's leadership to another member. It uses Maintenance.MoveLeader, which only the
 * current leader accepts (see etcd's api/etcdserverpb/rpc.proto).
 */
final class EtcdLeader {

    private static final Logger LOG = Logger.getLogger(EtcdLeader.class);
    private static final Duration BUDGET = Duration.ofMillis(500);

    private final EtcdMembers members;

    EtcdLeader(EtcdMembers members) {
        this.members = members;
    }

    /**
     * Returns the host of the etcd leader's endpoint, or empty if none of the responding members is
     * the leader.
     */
    Optional<String> host() {
        return findLeader(memberStatuses()).map(leader -> leader.channel.endpoint().host());
    }

    boolean moveAwayFrom(String host) {
        try {
            return move(host);
        } catch (StoreUnavailable | CallFailed e) {
            LOG.warnf("cannot move the etcd leader host=%s reason=%s", host, e.getMessage());
            return false;
        }
    }

    private boolean move(String host) {
        List<MemberStatus> standings = memberStatuses();
        Optional<MemberStatus> leader = findLeader(standings);
        if (leader.isEmpty()) {
            LOG.warnf(
                    "cannot move the etcd leader host=%s reason=%s",
                    host, "no responding member is the leader");
            return false;
        }
        Map<Long, Member> listed = list();
        if (!leader.get().isOn(host, listed)) {
            members.prefer(leader.get().channel);
            return true;
        }
        Optional<MemberStatus> target =
                standings.stream()
                        .filter(standing -> standing.mayLead(listed))
                        .filter(standing -> !standing.isOn(host, listed))
                        .findFirst();
        if (target.isEmpty()) {
            LOG.warnf(
                    "cannot move the etcd leader host=%s reason=%s",
                    host, "no voting member on another host is responding");
            return false;
        }
        MoveLeaderRequest request =
                MoveLeaderRequest.newBuilder().setTargetID(target.get().id()).build();
        members.callMember(
                leader.get().channel,
                "move leader",
                MaintenanceGrpc.getMoveLeaderMethod(),
                request);
        members.prefer(target.get().channel);
        LOG.infof("etcd leader moved from=%s to=%s", leader.get().channel, target.get().channel);
        return true;
    }

    private List<MemberStatus> memberStatuses() {
        List<MemberStatus> standings = new ArrayList<>();
        for (EtcdMember member : members.all()) {
            try {
                StatusResponse status =
                        members.callMember(
                                member,
                                "status",
                                MaintenanceGrpc.getStatusMethod(),
                                StatusRequest.getDefaultInstance());
                standings.add(new MemberStatus(member, status));
            } catch (StoreUnavailable e) {
                LOG.debugf(
                        "cannot read the status of an etcd member member=%s reason=%s",
                        member, e.getMessage());
            }
        }
        return standings;
    }

    /** Returns the member that reports itself as the leader in the highest Raft term. */
    private static Optional<MemberStatus> findLeader(List<MemberStatus> standings) {
        return standings.stream()
                .filter(standing -> standing.status.getLeader() == standing.id())
                .max(Comparator.comparingLong(standing -> standing.status.getRaftTerm()));
    }

    private Map<Long, Member> list() {
        MemberListResponse answer =
                members.callHedged(
                        "member list",
                        BUDGET,
                        m ->
                                m.call(
                                        ClusterGrpc.getMemberListMethod(),
                                        MemberListRequest.getDefaultInstance()));
        return answer.getMembersList().stream()
                .collect(Collectors.toMap(Member::getID, Function.identity()));
    }

    /** An etcd member that responded, with the status that it reported. */
    private record MemberStatus(EtcdMember channel, StatusResponse status) {

        long id() {
            return status.getHeader().getMemberId();
        }

        boolean mayLead(Map<Long, Member> listed) {
            Member member = listed.get(id());
            return member != null && !member.getIsLearner();
        }

        boolean isOn(String host, Map<Long, Member> listed) {
            Member member = listed.getOrDefault(id(), Member.getDefaultInstance());
            return channel.endpoint().host().equals(host)
                    || Stream.concat(
                                    member.getClientURLsList().stream(),
                                    member.getPeerURLsList().stream())
                            .anyMatch(url -> Endpoint.parse(url).host().equals(host));
        }
    }
}
