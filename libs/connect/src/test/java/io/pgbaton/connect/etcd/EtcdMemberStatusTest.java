package io.pgbaton.connect.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import io.etcd.jetcd.api.StatusResponse;
import org.junit.jupiter.api.Test;

/** Tests the parsing of the alarms and the storage quota that etcd 3.5 reports. */
class EtcdMemberStatusTest {

    @Test
    void shouldRecognizeAlarmsAmongTheReportedErrors() {
        // Given
        UnknownFieldSet.Field errors =
                UnknownFieldSet.Field.newBuilder()
                        .addLengthDelimited(ByteString.copyFromUtf8("etcdserver: no leader"))
                        .addLengthDelimited(
                                ByteString.copyFromUtf8(
                                        "memberID:10276657743932975437 alarm:NOSPACE "))
                        .build();
        StatusResponse status =
                StatusResponse.newBuilder()
                        .setUnknownFields(UnknownFieldSet.newBuilder().addField(8, errors).build())
                        .build();

        // When, Then
        assertThat(EtcdMemberStatus.alarms(status)).containsExactly("10276657743932975437 NOSPACE");
    }

    @Test
    void shouldReadTheQuotaAmongMetrics() {
        // Given
        String metrics =
                """
                # TYPE etcd_server_quota_backend_bytes gauge
                etcd_server_quota_backend_bytes 2.147483648e+09
                etcd_server_read_indexes_failed_total 0
                """;

        // When, Then
        assertThat(EtcdMemberStatus.quota(metrics)).isEqualTo(2_147_483_648L);
        assertThat(EtcdMemberStatus.quota("")).isZero();
    }
}
