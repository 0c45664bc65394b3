package io.pgbaton.cli.help;

import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code pgbaton completion}. */
@Command(
        name = "completion",
        header = "Print the script that completes commands and options in bash or zsh.",
        description = {
            "",
            "The pgbaton package installs both scripts. If you installed the command in another way, load the script in ~/.bashrc, or in ~/.zshrc after compinit."
        },
        footer = {
            "# Enable completion in the current bash session",
            "source <(pgbaton completion bash)",
            "# Enable completion in the current zsh session",
            "source <(pgbaton completion zsh)"
        })
public final class CompletionCommand implements Runnable {

    enum Shell {
        BASH,
        ZSH
    }

    @Spec private @Nullable CommandSpec spec;

    @Parameters(paramLabel = "SHELL", description = "The shell: bash or zsh.")
    private Shell shell = Shell.BASH;

    @Override
    public void run() {
        CommandLine top = Objects.requireNonNull(spec).root().commandLine();
        top.getOut()
                .print(
                        switch (shell) {
                            case BASH -> CompletionScript.bash(top);
                            case ZSH -> CompletionScript.zsh(top);
                        });
        top.getOut().flush();
    }
}
