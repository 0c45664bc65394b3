asyncapi: 3.0.0
info:
  title: pgbaton events
  version: "1"
  description: "The events that pgbaton's services publish. CloudEvents 1.0 over Kafka in binary mode: attributes as headers, data as JSON, the cluster's name as key. Adding a field is compatible; anything else is a new version of the type. An event may come twice, with the same ce_id."
  license:
    name: Apache-2.0
defaultContentType: application/json
channels:
  observations:
    address: pgbaton.observations
    messages:
      io.pgbaton.node.observed:
        $ref: "#/components/messages/io.pgbaton.node.observed"
      io.pgbaton.pool.observed:
        $ref: "#/components/messages/io.pgbaton.pool.observed"
    bindings:
      kafka:
        topic: pgbaton.observations
        bindingVersion: 0.5.0
  topology:
    address: pgbaton.topology
    messages:
      io.pgbaton.topology.changed:
        $ref: "#/components/messages/io.pgbaton.topology.changed"
    bindings:
      kafka:
        topic: pgbaton.topology
        bindingVersion: 0.5.0
  recovery:
    address: pgbaton.recovery
    messages:
      io.pgbaton.primary.judged:
        $ref: "#/components/messages/io.pgbaton.primary.judged"
      io.pgbaton.recovery.started:
        $ref: "#/components/messages/io.pgbaton.recovery.started"
      io.pgbaton.recovery.advanced:
        $ref: "#/components/messages/io.pgbaton.recovery.advanced"
      io.pgbaton.recovery.refused:
        $ref: "#/components/messages/io.pgbaton.recovery.refused"
      io.pgbaton.recovery.completed:
        $ref: "#/components/messages/io.pgbaton.recovery.completed"
      io.pgbaton.recovery.aborted:
        $ref: "#/components/messages/io.pgbaton.recovery.aborted"
      io.pgbaton.node.rejoined:
        $ref: "#/components/messages/io.pgbaton.node.rejoined"
      io.pgbaton.upgrade.advanced:
        $ref: "#/components/messages/io.pgbaton.upgrade.advanced"
      io.pgbaton.operation.recorded:
        $ref: "#/components/messages/io.pgbaton.operation.recorded"
    bindings:
      kafka:
        topic: pgbaton.recovery
        bindingVersion: 0.5.0
  pools:
    address: pgbaton.pools
    messages:
      io.pgbaton.pool.paused:
        $ref: "#/components/messages/io.pgbaton.pool.paused"
      io.pgbaton.pool.resumed:
        $ref: "#/components/messages/io.pgbaton.pool.resumed"
      io.pgbaton.pool.applied:
        $ref: "#/components/messages/io.pgbaton.pool.applied"
      io.pgbaton.pool.failed:
        $ref: "#/components/messages/io.pgbaton.pool.failed"
      io.pgbaton.pool.drifted:
        $ref: "#/components/messages/io.pgbaton.pool.drifted"
    bindings:
      kafka:
        topic: pgbaton.pools
        bindingVersion: 0.5.0
  alerts:
    address: pgbaton.alerts
    messages:
      io.pgbaton.alert.opened:
        $ref: "#/components/messages/io.pgbaton.alert.opened"
      io.pgbaton.alert.resolved:
        $ref: "#/components/messages/io.pgbaton.alert.resolved"
    bindings:
      kafka:
        topic: pgbaton.alerts
        bindingVersion: 0.5.0
  backups:
    address: pgbaton.backups
    messages:
      io.pgbaton.backup.completed:
        $ref: "#/components/messages/io.pgbaton.backup.completed"
      io.pgbaton.backup.failed:
        $ref: "#/components/messages/io.pgbaton.backup.failed"
      io.pgbaton.drill.completed:
        $ref: "#/components/messages/io.pgbaton.drill.completed"
      io.pgbaton.drill.failed:
        $ref: "#/components/messages/io.pgbaton.drill.failed"
    bindings:
      kafka:
        topic: pgbaton.backups
        bindingVersion: 0.5.0
operations:
  publish-observations:
    action: send
    channel:
      $ref: "#/channels/observations"
  follow-observations:
    action: receive
    channel:
      $ref: "#/channels/observations"
  publish-topology:
    action: send
    channel:
      $ref: "#/channels/topology"
  follow-topology:
    action: receive
    channel:
      $ref: "#/channels/topology"
  publish-recovery:
    action: send
    channel:
      $ref: "#/channels/recovery"
  follow-recovery:
    action: receive
    channel:
      $ref: "#/channels/recovery"
  publish-pools:
    action: send
    channel:
      $ref: "#/channels/pools"
  follow-pools:
    action: receive
    channel:
      $ref: "#/channels/pools"
  publish-alerts:
    action: send
    channel:
      $ref: "#/channels/alerts"
  follow-alerts:
    action: receive
    channel:
      $ref: "#/channels/alerts"
  publish-backups:
    action: send
    channel:
      $ref: "#/channels/backups"
  follow-backups:
    action: receive
    channel:
      $ref: "#/channels/backups"
components:
  messages:
    io.pgbaton.node.observed:
      name: io.pgbaton.node.observed
      title: NodeObserved
      contentType: application/json
      headers:
        allOf:
          - $ref: "#/components/schemas/cloudEvent"
          - type: object
            properties:
              ce_type:
                const: io.pgbaton.node.observed
              ce_dataschema:
                const: urn:pgbaton:schema:io.pgbaton.node.observed:1
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          $ref: schemas/io.pgbaton.node.observed.v1.json
      bindings:
        kafka:
          key:
            type: string
            description: The cluster's name.
          bindingVersion: 0.5.0
      examples:
        - payload:
            cluster: orders
            vantage: a
            node: pg2
            at: 2026-11-21T09:30:00.123456Z
            outcome: ANSWERED
            outcomeSince: 2026-11-21T09:29:00.123456Z
            outcomeAgeMillis: 60000
            outcomeCount: 600
            missingMillis: 250
            latencyMillis: 1.25
            detail: a detail
            state:
              inRecovery: true
              timeline: 1
              writeLsn: 0/5000148
              receiveLsn: 0/5000148
              replayLsn: 0/5000100
              replayPaused: false
              readOnly: true
              synchronousStandbyNames: ANY 1 ("pgbaton_none")
              promised: 2:1234
              systemIdentifier: "7448273645123456789"
              serverVersion: 170011
              pendingRestart:
                - max_connections
              receiver:
                status: streaming
                senderHost: 127.0.0.11
                senderPort: 5432
                slot: pgbaton_e1_pg2
                lastMessageAgeMillis: 40
              senders:
                - name: pg3
                  state: streaming
                  syncState: quorum
                  flushLsn: 0/5000148
                  lagBytes: 0
              heartbeats:
                a: 2026-11-21T09:30:00.043456Z
              lagSeconds: 0.08
              delayed: true
              limitTooLow: false
              logicalDecoding:
                synchronizedStandbySlots: '"pgbaton_none"'
                synchronizing: true
                slots:
                  - name: debezium
                    failover: true
                    synced: true
                    valid: true
              commitsLocally: false
            heartbeat:
              epoch: 1
              outcome: COMMITTED
              ageMillis: 60000
              detail: a detail
              sinceTimeoutMillis: 500
            stalledMillis: 250
    io.pgbaton.pool.observed:
      name: io.pgbaton.pool.observed
      title: PoolObserved
      contentType: application/json
      headers:
        allOf:
          - $ref: "#/components/schemas/cloudEvent"
          - type: object
            properties:
              ce_type:
                const: io.pgbaton.pool.observed
              ce_dataschema:
                const: urn:pgbaton:schema:io.pgbaton.pool.observed:1
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          $ref: schemas/io.pgbaton.pool.observed.v1.json
      bindings:
        kafka:
          key:
            type: string
            description: The cluster's name.
          bindingVersion: 0.5.0
      examples:
        - payload:
            cluster: orders
            vantage: a
            pool: rw
            at: 2026-11-21T09:30:00.123456Z
            reachable: true
            paused:
              - orders
            targets:
              orders: 127.0.0.11:5432
            serverAddresses:
              - 127.0.0.11:5432
            version: PgBouncer 1.24.1
            detail: a detail
            remarks:
              - bills is disabled
            logins:
              outcome: REJECTED
              ownOnly: true
              ageMillis: 4000
              detail: a detail
            queryWaitMillis: 120000
            clients:
              - database: orders
                user: app
                address: 10.0.1.21
                tls: false
            resetsSessions: true
    io.pgbaton.topology.changed:
      name: io.pgbaton.topology.changed
      title: TopologyChanged
      contentType: application/json
      headers:
        allOf:
          - $ref: "#/components/schemas/cloudEvent"
          - type: object
            properties:
              ce_type:
                const: io.pgbaton.topology.changed
              ce_dataschema:
                const: urn:pgbaton:schema:io.pgbaton.topology.changed:1
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          $ref: schemas/io.pgbaton.topology.changed.v1.json
      bindings:
        kafka:
          key:
            type: string
            description: The cluster's name.
          bindingVersion: 0.5.0
      examples:
        - payload:
            cluster: orders
            epoch: 2
            primary: pg2
            timeline: 2
            voters:
              - pg1
              - pg3
            "n": 1
            degraded: false
            since: 2026-11-21T09:30:00.123456Z
            why: failover
    io.pgbaton.primary.judged:
      name: io.pgbaton.primary.judged
      title: PrimaryJudged
      contentType: application/json
      headers:
        allOf:
          - $ref: "#/components/schemas/cloudEvent"
          - type: object
            properties:
              ce_type:
                const: io.pgbaton.primary.judged
              ce_dataschema:
                const: urn:pgbaton:schema:io.pgbaton.primary.judged:1
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          $ref: schemas/io.pgbaton.primary.judged.v1.json
      bindings:
        kafka:
          key:
            type: string
            description: The cluster's name.
          bindingVersion: 0.5.0
      examples:
        - payload:
            cluster: orders
            primary: pg1
            epoch: 1
            verdict: dead
            at: 2026-11-21T09:30:00.123456Z
            since: 2026-11-21T09:30:00.013456Z
            reason: a majority of vantages was refused twice
            evidence:
              - "a: refused twice"
              - "b: refused twice"
    io.pgbaton.recovery.started:
      name: io.pgbaton.recovery.started
      title: RecoveryStarted
      contentType: application/json
      headers:
        allOf:
          - $ref: "#/components/schemas/cloudEvent"
          - type: object
            properties:
              ce_type:
                const: io.pgbaton.recovery.started
              ce_dataschema:
                const: urn:pgbaton:schema:io.pgbaton.recovery.started:1
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          $ref: schemas/io.pgbaton.recovery.started.v1.json
      bindings:
        kafka:
          key:
            type: string
            description: The cluster's name.
          bindingVersion: 0.5.0
      examples:
        - payload:
            cluster: orders
            epoch: 2
            kind: FAILOVER
            oldPrimary: pg1
            reason: pg1 is dead
            resumed: false
            at: 2026-11-21T09:30:00.123456Z
    io.pgbaton.recovery.advanced:
      name: io.pgbaton.recovery.advanced
      title: RecoveryAdvanced
      contentType: application/json
      headers:
        allOf:
          - $ref: "#/components/schemas/cloudEvent"
          - type: object
            properties:
              ce_type:
                const: io.pgbaton.recovery.advanced
              ce_dataschema:
                const: urn:pgbaton:schema:io.pgbaton.recovery.advanced:1
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          $ref: schemas/io.pgbaton.recovery.advanced.v1.json
      bindings:
        kafka:
          key:
            type: string
            description: The cluster's name.
          bindingVersion: 0.5.0
      examples:
        - payload:
            cluster: orders
            epoch: 2
            phase: PROMOTING
            candidate: pg2
            detail: farthest at 0/5000148
            at: 2026-11-21T09:30:00.123456Z
    io.pgbaton.recovery.refused:
      name: io.pgbaton.recovery.refused
      title: RecoveryRefused
      contentType: application/json
      headers:
        allOf:
          - $ref: "#/components/schemas/cloudEvent"
          - type: object
            properties:
              ce_type:
                const: io.pgbaton.recovery.refused
              ce_dataschema:
                const: urn:pgbaton:schema:io.pgbaton.recovery.refused:1
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          $ref: schemas/io.pgbaton.recovery.refused.v1.json
      bindings:
        kafka:
          key:
            type: string
            description: The cluster's name.
          bindingVersion: 0.5.0
      examples:
        - payload:
            cluster: orders
            epoch: 1
            veto: too-few-revoked
            reason: 1 of 2 voters was revoked
            nodes:
              pg3: silent
            at: 2026-11-21T09:30:00.123456Z
    io.pgbaton.recovery.completed:
      name: io.pgbaton.recovery.completed
      title: RecoveryCompleted
      contentType: application/json
      headers:
        allOf:
          - $ref: "#/components/schemas/cloudEvent"
          - type: object
            properties:
              ce_type:
                const: io.pgbaton.recovery.completed
              ce_dataschema:
                const: urn:pgbaton:schema:io.pgbaton.recovery.completed:1
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          $ref: schemas/io.pgbaton.recovery.completed.v1.json
      bindings:
        kafka:
          key:
            type: string
            description: The cluster's name.
          bindingVersion: 0.5.0
      examples:
        - payload:
            cluster: orders
            epoch: 2
            kind: FAILOVER
            oldPrimary: pg1
            primary: pg2
            stepMillis:
              revoke: 21
              promote: 74
              seal: 9
            markedForRejoin:
              - pg1
            at: 2026-11-21T09:30:00.123456Z
    io.pgbaton.recovery.aborted:
      name: io.pgbaton.recovery.aborted
      title: RecoveryAborted
      contentType: application/json
      headers:
        allOf:
          - $ref: "#/components/schemas/cloudEvent"
          - type: object
            properties:
              ce_type:
                const: io.pgbaton.recovery.aborted
              ce_dataschema:
                const: urn:pgbaton:schema:io.pgbaton.recovery.aborted:1
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          $ref: schemas/io.pgbaton.recovery.aborted.v1.json
      bindings:
        kafka:
          key:
            type: string
            description: The cluster's name.
          bindingVersion: 0.5.0
      examples:
        - payload:
            cluster: orders
            epoch: 2
            outcome: re-adopted
            reason: pg1 came back
            at: 2026-11-21T09:30:00.123456Z
    io.pgbaton.node.rejoined:
      name: io.pgbaton.node.rejoined
      title: NodeRejoined
      contentType: application/json
      headers:
        allOf:
          - $ref: "#/components/schemas/cloudEvent"
          - type: object
            properties:
              ce_type:
                const: io.pgbaton.node.rejoined
              ce_dataschema:
                const: urn:pgbaton:schema:io.pgbaton.node.rejoined:1
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          $ref: schemas/io.pgbaton.node.rejoined.v1.json
      bindings:
        kafka:
          key:
            type: string
            description: The cluster's name.
          bindingVersion: 0.5.0
      examples:
        - payload:
            cluster: orders
            node: pg1
            epoch: 2
            how: rewound
            at: 2026-11-21T09:30:00.123456Z
            lost:
              timeline: 1
              fromLsn: 0/5000148
              toLsn: 0/5000250
              bytes: 264
              transactions: 2
    io.pgbaton.upgrade.advanced:
      name: io.pgbaton.upgrade.advanced
      title: UpgradeAdvanced
      contentType: application/json
      headers:
        allOf:
          - $ref: "#/components/schemas/cloudEvent"
          - type: object
            properties:
              ce_type:
                const: io.pgbaton.upgrade.advanced
              ce_dataschema:
                const: urn:pgbaton:schema:io.pgbaton.upgrade.advanced:1
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          $ref: schemas/io.pgbaton.upgrade.advanced.v1.json
      bindings:
        kafka:
          key:
            type: string
            description: The cluster's name.
          bindingVersion: 0.5.0
      examples:
        - payload:
            cluster: orders
            from: 17
            to: 18
            serves: 17
            state: FOLLOWING
            text: "PostgreSQL 17 is active, and 18 replicates from it"
            at: 2026-11-21T09:30:00.123456Z
    io.pgbaton.pool.paused:
      name: io.pgbaton.pool.paused
      title: PoolPaused
      contentType: application/json
      headers:
        allOf:
          - $ref: "#/components/schemas/cloudEvent"
          - type: object
            properties:
              ce_type:
                const: io.pgbaton.pool.paused
              ce_dataschema:
                const: urn:pgbaton:schema:io.pgbaton.pool.paused:1
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          $ref: schemas/io.pgbaton.pool.paused.v1.json
      bindings:
        kafka:
          key:
            type: string
            description: The cluster's name.
          bindingVersion: 0.5.0
      examples:
        - payload:
            cluster: orders
            pool: rw
            databases:
              - orders
            reason: primary suspected
            tookMillis: 0.24
            at: 2026-11-21T09:30:00.123456Z
    io.pgbaton.pool.resumed:
      name: io.pgbaton.pool.resumed
      title: PoolResumed
      contentType: application/json
      headers:
        allOf:
          - $ref: "#/components/schemas/cloudEvent"
          - type: object
            properties:
              ce_type:
                const: io.pgbaton.pool.resumed
              ce_dataschema:
                const: urn:pgbaton:schema:io.pgbaton.pool.resumed:1
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          $ref: schemas/io.pgbaton.pool.resumed.v1.json
      bindings:
        kafka:
          key:
            type: string
            description: The cluster's name.
          bindingVersion: 0.5.0
      examples:
        - payload:
            cluster: orders
            pool: rw
            databases:
              - orders
            reason: it cleared
            at: 2026-11-21T09:30:00.123456Z
    io.pgbaton.pool.applied:
      name: io.pgbaton.pool.applied
      title: PoolApplied
      contentType: application/json
      headers:
        allOf:
          - $ref: "#/components/schemas/cloudEvent"
          - type: object
            properties:
              ce_type:
                const: io.pgbaton.pool.applied
              ce_dataschema:
                const: urn:pgbaton:schema:io.pgbaton.pool.applied:1
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          $ref: schemas/io.pgbaton.pool.applied.v1.json
      bindings:
        kafka:
          key:
            type: string
            description: The cluster's name.
          bindingVersion: 0.5.0
      examples:
        - payload:
            cluster: orders
            pool: rw
            epoch: 2
            target: 127.0.0.12:5432
            tookMillis: 28.5
            at: 2026-11-21T09:30:00.123456Z
    io.pgbaton.pool.failed:
      name: io.pgbaton.pool.failed
      title: PoolFailed
      contentType: application/json
      headers:
        allOf:
          - $ref: "#/components/schemas/cloudEvent"
          - type: object
            properties:
              ce_type:
                const: io.pgbaton.pool.failed
              ce_dataschema:
                const: urn:pgbaton:schema:io.pgbaton.pool.failed:1
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          $ref: schemas/io.pgbaton.pool.failed.v1.json
      bindings:
        kafka:
          key:
            type: string
            description: The cluster's name.
          bindingVersion: 0.5.0
      examples:
        - payload:
            cluster: orders
            pool: rw
            epoch: 2
            reason: connection refused
            at: 2026-11-21T09:30:00.123456Z
    io.pgbaton.pool.drifted:
      name: io.pgbaton.pool.drifted
      title: PoolDrifted
      contentType: application/json
      headers:
        allOf:
          - $ref: "#/components/schemas/cloudEvent"
          - type: object
            properties:
              ce_type:
                const: io.pgbaton.pool.drifted
              ce_dataschema:
                const: urn:pgbaton:schema:io.pgbaton.pool.drifted:1
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          $ref: schemas/io.pgbaton.pool.drifted.v1.json
      bindings:
        kafka:
          key:
            type: string
            description: The cluster's name.
          bindingVersion: 0.5.0
      examples:
        - payload:
            cluster: orders
            pool: rw
            epoch: 2
            expected: 127.0.0.12:5432
            found: 127.0.0.11:5432
            at: 2026-11-21T09:30:00.123456Z
    io.pgbaton.alert.opened:
      name: io.pgbaton.alert.opened
      title: AlertOpened
      contentType: application/json
      headers:
        allOf:
          - $ref: "#/components/schemas/cloudEvent"
          - type: object
            properties:
              ce_type:
                const: io.pgbaton.alert.opened
              ce_dataschema:
                const: urn:pgbaton:schema:io.pgbaton.alert.opened:1
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          $ref: schemas/io.pgbaton.alert.opened.v1.json
      bindings:
        kafka:
          key:
            type: string
            description: The cluster's name.
          bindingVersion: 0.5.0
      examples:
        - payload:
            cluster: orders
            subjectName: pg1
            alert: node-down
            severity: warning
            text: pg1 does not follow
            runbook: runbooks/node-down.md
            at: 2026-11-21T09:30:00.123456Z
    io.pgbaton.alert.resolved:
      name: io.pgbaton.alert.resolved
      title: AlertResolved
      contentType: application/json
      headers:
        allOf:
          - $ref: "#/components/schemas/cloudEvent"
          - type: object
            properties:
              ce_type:
                const: io.pgbaton.alert.resolved
              ce_dataschema:
                const: urn:pgbaton:schema:io.pgbaton.alert.resolved:1
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          $ref: schemas/io.pgbaton.alert.resolved.v1.json
      bindings:
        kafka:
          key:
            type: string
            description: The cluster's name.
          bindingVersion: 0.5.0
      examples:
        - payload:
            cluster: orders
            subjectName: pg1
            alert: node-down
            at: 2026-11-21T09:30:00.123456Z
    io.pgbaton.backup.completed:
      name: io.pgbaton.backup.completed
      title: BackupCompleted
      contentType: application/json
      headers:
        allOf:
          - $ref: "#/components/schemas/cloudEvent"
          - type: object
            properties:
              ce_type:
                const: io.pgbaton.backup.completed
              ce_dataschema:
                const: urn:pgbaton:schema:io.pgbaton.backup.completed:1
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          $ref: schemas/io.pgbaton.backup.completed.v1.json
      bindings:
        kafka:
          key:
            type: string
            description: The cluster's name.
          bindingVersion: 0.5.0
      examples:
        - payload:
            cluster: orders
            backup: 20261121-020000F
            author: schedule
            bytes: 23422058
            tookMillis: 11850.5
            at: 2026-11-21T09:30:00.123456Z
    io.pgbaton.backup.failed:
      name: io.pgbaton.backup.failed
      title: BackupFailed
      contentType: application/json
      headers:
        allOf:
          - $ref: "#/components/schemas/cloudEvent"
          - type: object
            properties:
              ce_type:
                const: io.pgbaton.backup.failed
              ce_dataschema:
                const: urn:pgbaton:schema:io.pgbaton.backup.failed:1
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          $ref: schemas/io.pgbaton.backup.failed.v1.json
      bindings:
        kafka:
          key:
            type: string
            description: The cluster's name.
          bindingVersion: 0.5.0
      examples:
        - payload:
            cluster: orders
            author: schedule
            tries: 3
            reason: the repository is full
            at: 2026-11-21T09:30:00.123456Z
    io.pgbaton.drill.completed:
      name: io.pgbaton.drill.completed
      title: DrillCompleted
      contentType: application/json
      headers:
        allOf:
          - $ref: "#/components/schemas/cloudEvent"
          - type: object
            properties:
              ce_type:
                const: io.pgbaton.drill.completed
              ce_dataschema:
                const: urn:pgbaton:schema:io.pgbaton.drill.completed:1
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          $ref: schemas/io.pgbaton.drill.completed.v1.json
      bindings:
        kafka:
          key:
            type: string
            description: The cluster's name.
          bindingVersion: 0.5.0
      examples:
        - payload:
            cluster: orders
            backup: 20261121-020000F
            lostMillis: 41200
            tookMillis: 95400
            at: 2026-11-21T09:30:00.123456Z
    io.pgbaton.drill.failed:
      name: io.pgbaton.drill.failed
      title: DrillFailed
      contentType: application/json
      headers:
        allOf:
          - $ref: "#/components/schemas/cloudEvent"
          - type: object
            properties:
              ce_type:
                const: io.pgbaton.drill.failed
              ce_dataschema:
                const: urn:pgbaton:schema:io.pgbaton.drill.failed:1
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          $ref: schemas/io.pgbaton.drill.failed.v1.json
      bindings:
        kafka:
          key:
            type: string
            description: The cluster's name.
          bindingVersion: 0.5.0
      examples:
        - payload:
            cluster: orders
            reason: a WAL segment is missing
            at: 2026-11-21T09:30:00.123456Z
    io.pgbaton.operation.recorded:
      name: io.pgbaton.operation.recorded
      title: OperationRecorded
      contentType: application/json
      headers:
        allOf:
          - $ref: "#/components/schemas/cloudEvent"
          - type: object
            properties:
              ce_type:
                const: io.pgbaton.operation.recorded
              ce_dataschema:
                const: urn:pgbaton:schema:io.pgbaton.operation.recorded:1
      payload:
        schemaFormat: application/schema+json;version=draft-2020-12
        schema:
          $ref: schemas/io.pgbaton.operation.recorded.v1.json
      bindings:
        kafka:
          key:
            type: string
            description: The cluster's name.
          bindingVersion: 0.5.0
      examples:
        - payload:
            cluster: orders
            id: 0b1c7a52-6f1e-4c35-9a57-3f1d2c8e4b60
            operation: switchover
            author: ci
            authentication: token
            reason: kernel update
            summary: to=pg2
            result: SUCCEEDED
            detail: pg2 replaced pg1 as the primary in epoch 2
            at: 2026-11-21T09:30:00.123456Z
  schemas:
    cloudEvent:
      type: object
      required:
        - ce_specversion
        - ce_id
        - ce_source
        - ce_type
        - ce_subject
        - ce_time
        - ce_dataschema
        - content-type
      properties:
        ce_specversion:
          const: "1.0"
        ce_id:
          type: string
          minLength: 1
        ce_source:
          type: string
          pattern: ^/pgbaton/
          description: "/pgbaton/{service}/{vantage or host}"
        ce_type:
          type: string
        ce_subject:
          type: string
          description: "The node or pool that it is about, or the cluster."
        ce_time:
          type: string
          format: date-time
        ce_dataschema:
          type: string
          format: uri
        content-type:
          const: application/json
