package io.pgbaton.lab.adoption;

import io.pgbaton.lab.Lab;
import io.pgbaton.lab.host.Commands;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Deletes, copies and restores the data directories of a lab's etcd members. */
public final class EtcdData {

    private final Lab lab;
    private final List<String> members;

    /**
     * Creates an instance for the given lab.
     *
     * @param members the names of all etcd members in the lab
     */
    public EtcdData(Lab lab, String... members) {
        this.lab = lab;
        this.members = List.of(members);
    }

    /** Restarts every member with an empty data directory. */
    public void wipe() {
        members.forEach(lab::kill);
        members.forEach(member -> Commands.run("rm", "-r", files(member)));
        start();
    }

    /** Saves a copy of every member's data directory, and restarts the members. */
    void saveCopy() {
        members.forEach(lab::kill);
        members.forEach(member -> Commands.run("cp", "-a", files(member), kept(member)));
        start();
    }

    /** Restarts every member from the copy that {@link #saveCopy} saved. */
    void restoreCopy() {
        members.forEach(lab::kill);
        members.forEach(member -> {
            Commands.run("rm", "-r", files(member));
            Commands.run("mv", kept(member), files(member));
        });
        start();
    }

    /** Starts the members concurrently, because a member is not ready until it has a quorum. */
    private void start() {
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            members.forEach(member -> threads.submit(() -> lab.start(member)));
        }
    }

    private String files(String member) {
        return folder(member).resolve("data").toString();
    }

    private String kept(String member) {
        return folder(member).resolve("kept").toString();
    }

    private Path folder(String member) {
        return lab.run().of(member);
    }
}
