using System.Diagnostics;
using System.Globalization;
using SimGraph.Soak.Processes;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Soak;

public sealed class ChildProcessTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact, LinuxOnly("the test uses a POSIX shell")]
    public async Task Arguments_variables_and_lines_arrive_unchanged()
    {
        string[] arguments = ["a b", string.Empty, "\"ü\\\" \\", "'$x'"];
        const string Script = """printf '%s\n' "$@"; printf "$A${HOME-none}" >&2; cat; exit 3""";
        var command = new ChildCommand("/bin/sh", ["-c", Script, "sh", .. arguments], "/", Timeout.InfiniteTimeSpan)
        {
            Environment = new Dictionary<string, string?> { ["A"] = "set,", ["HOME"] = null },
        };

        ChildResult result = await ChildProcess.RunAsync(command, Cancellation);

        Assert.Equal((3, false, "set,none"), (result.ExitCode, result.TimedOut, Assert.Single(result.Error)));
        Assert.Equal(arguments, result.Out);
    }

    [Fact, LinuxOnly("the test uses a POSIX shell")]
    public async Task A_timeout_ends_the_child()
    {
        ChildResult result = await ChildProcess.RunAsync(
            ChildCommand.Shell("while :; do :; done", "/", TimeSpan.FromMilliseconds(100)), Cancellation);

        Assert.True(result is { TimedOut: true, Succeeded: false });
    }

    [Fact, LinuxOnly("the test reads /proc")]
    public async Task An_interrupt_ends_the_child_and_its_children()
    {
        using var folder = new TemporaryFolder();
        string file = Path.Join(folder.Path, "lock");
        int[] ids = await InterruptAsync($"exec 3>'{file}'; flock 3; tail -f /dev/null & echo $$; wait");

        Assert.False(Directory.Exists($"/proc/{ids[0]}"));

        // The grandchild holds the lock until it ends.
        Assert.True((await ChildProcess.RunAsync(new("flock", [file, "true"], "/", Timeout.InfiniteTimeSpan), Cancellation)).Succeeded);
    }

    [Fact, LinuxOnly("the test uses a POSIX shell")]
    public async Task An_interrupt_does_not_wait_for_a_pipe_that_a_detached_grandchild_keeps_open()
    {
        // Unlike `tail -f`, this grandchild does not end by itself when the pipe is closed.
        int[] ids = await InterruptAsync("exec 3>&1; echo $(sleep infinity >&3 & echo $!)");

        using var detached = Process.GetProcessById(ids[0]);
        detached.Kill();
    }

    /// <summary>Interrupts a script when it prints the ids of processes, and returns them.</summary>
    private static async Task<int[]> InterruptAsync(string script)
    {
        var printed = new TaskCompletionSource<string>(TaskCreationOptions.RunContinuationsAsynchronously);
        using var interrupt = new CancellationTokenSource();
        Task running = ChildProcess.RunAsync(
            ChildCommand.Shell(script, "/", Timeout.InfiniteTimeSpan) with { OnOutput = printed.SetResult }, interrupt.Token);
        string ids = await printed.Task;
        await interrupt.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => running);
        return [.. ids.Split(' ').Select(static id => int.Parse(id, CultureInfo.InvariantCulture))];
    }
}
