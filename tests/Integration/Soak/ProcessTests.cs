using System.Diagnostics;
using SimGraph.Soak.Processes;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Soak;

/// <summary>Runs the built <c>simgraph</c> tool in child processes.</summary>
public sealed class ProcessTests
{
    [Theory]
    [InlineData("mailboxes")]
    [InlineData("cluster")]
    public async Task A_seed_gives_the_same_hash_in_every_process(string scenario)
    {
        string[] args = ["repro", "4711", "--scenario", scenario, "--no-events"];
        (int ExitCode, string Out) first = await RunAsync(args);
        (int ExitCode, string Out) second = await RunAsync(args);
        Assert.Contains("hash", first.Out, StringComparison.Ordinal);
        Assert.Equal(first, second);
    }

    [Theory]
    [InlineData("INT")]
    [InlineData("TERM")]
    [LinuxOnly("the test sends POSIX signals")]
    public async Task An_interrupt_ends_a_campaign_with_a_summary_and_130(string signal)
    {
        ProcessStartInfo start =
            TestProcess.Dotnet("simgraph.dll", "run", "--scenario", "mailboxes", "--time", "1h", "--artifacts", "unused");
        if (IgnoresInterrupt())
        {
            start = new ProcessStartInfo("env", ["--default-signal=INT", start.FileName, .. start.ArgumentList]);
        }

        start.WorkingDirectory = Path.GetTempPath();
        using var process = new TestProcess(start);
        Assert.NotNull(await process.StandardOutput.ReadLineAsync(TestContext.Current.CancellationToken));
        await process.SignalAsync(signal);
        (int exitCode, string rest, _) = await process.ReadToExitAsync();
        Assert.Contains("Interrupted", rest, StringComparison.Ordinal);
        Assert.Equal(130, exitCode);
    }

    [Theory]
    [InlineData("GITHUB_ACTIONS")]
    [InlineData("TF_BUILD")]
    public async Task Redirected_output_has_no_escape_sequences(string variableOfCiService)
    {
        string[] args = ["run", "--scenario", "mailboxes", "--seeds", "1", "--jobs", "1"];
        (int ExitCode, string Out) run = await RunAsync(args, environment: new() { [variableOfCiService] = "true" });
        Assert.Equal(0, run.ExitCode);
        Assert.DoesNotContain('\e', run.Out);
    }

    [Fact]
    public async Task A_missing_program_and_a_folder_outside_of_a_repository_are_usage_errors()
    {
        using var folder = new TemporaryFolder();
        var command = new ChildCommand("no-such-program-anywhere", [], folder.Path, TimeSpan.FromMinutes(1));
        UsageException missing = await Assert.ThrowsAsync<UsageException>(
            () => ChildProcess.RunAsync(command, TestContext.Current.CancellationToken));
        Assert.Contains("must be installed", missing.Message, StringComparison.Ordinal);
        InstalledPrograms.Require("git");
        UsageException unknown = await Assert.ThrowsAsync<UsageException>(
            () => new Checkout(folder.Path).FilesAsync(TestContext.Current.CancellationToken));
        Assert.Contains("cannot be listed", unknown.Message, StringComparison.Ordinal);
    }

    /// <summary>A shell starts background commands with SIGINT ignored, and children inherit that.</summary>
    private static bool IgnoresInterrupt()
    {
        const string status = "/proc/self/status";
        const string name = "SigIgn:";
        string? ignored = File.Exists(status)
            ? Array.Find(File.ReadAllLines(status), static line => line.StartsWith(name, StringComparison.Ordinal)) : null;
        return ignored is not null && (Convert.ToUInt64(ignored[name.Length..].Trim(), 16) & 2) != 0;
    }

    private static async Task<(int ExitCode, string Out)> RunAsync(string[] args, Dictionary<string, string>? environment = null)
    {
        using TestProcess process = Start(args, environment);
        (int exitCode, string output, _) = await process.ReadToExitAsync();
        return (exitCode, output);
    }

    private static TestProcess Start(string[] args, Dictionary<string, string>? environment = null)
    {
        ProcessStartInfo start = TestProcess.Dotnet("simgraph.dll", args);
        start.WorkingDirectory = Path.GetTempPath();
        foreach ((string name, string value) in environment ?? [])
        {
            start.Environment[name] = value;
        }

        return new TestProcess(start);
    }
}
