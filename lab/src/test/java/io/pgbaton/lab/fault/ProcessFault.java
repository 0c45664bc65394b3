package io.pgbaton.lab.fault;

/** A fault that is injected into a process by a Linux signal. */
public enum ProcessFault {
    /** SIGKILL: the process terminates immediately. */
    KILLED(9),
    /** SIGSTOP: all threads are suspended until SIGCONT; connections stay open. */
    FROZEN(19);

    private final int signal;

    ProcessFault(int signal) {
        this.signal = signal;
    }

    int signal() {
        return signal;
    }
}
