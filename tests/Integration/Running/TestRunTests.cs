using System.Diagnostics;
using System.Globalization;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Running;

/// <summary>Runs the explicit tests of this class in a child test process, and checks how that process behaves.</summary>
public sealed class TestRunTests
{
    [Fact]
    public async Task Tests_that_hang_fail_one_by_one_and_the_run_ends_with_a_summary()
    {
        ProcessStartInfo start = TestRun(nameof(Hangs));
        start.Environment["TEST_LIMIT_MINUTES"] = "0";
        (int exitCode, string output, _) = await TestProcess.RunAsync(start);
        Assert.Contains("Hangs(blocksThread: True) has not ended within 0 s", output, StringComparison.Ordinal);
        Assert.Contains("Hangs(blocksThread: False) has not ended within 0 s", output, StringComparison.Ordinal);
        Assert.Contains("Total: 2, Errors: 0, Failed: 2,", output, StringComparison.Ordinal);
        Assert.Equal(1, exitCode);
    }

    [Theory]
    [InlineData("true", 0)]
    [InlineData("kill -KILL $PPID", 137)]
    public async Task No_child_and_no_daemon_outlives_the_test_process(string lastCommand, int expectedExitCode)
    {
        InstalledPrograms.Require("setsid");
        using var folder = new TemporaryFolder();
        ProcessStartInfo start = TestRun(nameof(Leaves_processes));
        start.Environment["PROCESS_IDS"] = Path.Combine(folder.Path, "ids");
        start.Environment["LAST_COMMAND"] = lastCommand;

        // The reaper inherits standard error, so this returns after the reaper has finished.
        (int exitCode, string output, _) = await TestProcess.RunAsync(start);
        Assert.True(exitCode == expectedExitCode, $"exit code {exitCode}:\n{output}");
        string[] ids = await File.ReadAllLinesAsync(Path.Combine(folder.Path, "ids"), TestContext.Current.CancellationToken);
        Assert.Equal(2, ids.Length);
        Assert.DoesNotContain(ids, static id => IsRunning(int.Parse(id, CultureInfo.InvariantCulture)));
    }

    [Theory]
    [InlineData("", 0, "Failed: 0, Skipped: 1,")]
    [InlineData("1", 1, "Failed: 1, Skipped: 0,")]
    public async Task A_test_names_its_absent_program_and_is_skipped_unless_programs_are_required(string required, int code, string summary)
    {
        ProcessStartInfo start = TestRun(nameof(Needs_an_absent_program));
        start.Environment[Prerequisite.RequireVariable] = required;
        (int exitCode, string output, _) = await TestProcess.RunAsync(start);
        Assert.Contains("the program absent-program is not installed", output, StringComparison.Ordinal);
        Assert.Contains(summary, output, StringComparison.Ordinal);
        Assert.Equal(code, exitCode);
    }

    [Theory]
    [InlineData("0.00 5.00 5.00 1/200 300", 1)]
    [InlineData("2.00 0.00 0.00 1/200 300", 1)]
    [InlineData("10.00 0.00 0.00 1/200 300", 0.2)]
    public void The_time_limit_counts_only_the_share_of_a_core_that_a_test_gets(string loadAverages, double share) =>
        Assert.Equal(share, TimeLimitedTestRunner.CoreShare(loadAverages, cores: 2));

    [Fact]
    public async Task The_recorded_cpu_time_of_a_test_includes_its_children()
    {
        using var folder = new TemporaryFolder();
        string file = Path.Join(folder.Path, $"{typeof(TestRunTests).Assembly.GetName().Name}.tsv");
        ProcessStartInfo start = TestRun(nameof(Uses_a_cpu_second_in_a_child));
        start.Environment[RecordCpuTimeAttribute.Variable] = folder.Path;
        (int exitCode, string output, _) = await TestProcess.RunAsync(start);
        Assert.True(exitCode == 0, output);

        string[] fields = Assert.Single(await File.ReadAllLinesAsync(file, TestContext.Current.CancellationToken)).Split('\t');
        Assert.Equal([nameof(TestRunTests), $"{typeof(TestRunTests).FullName}.{nameof(Uses_a_cpu_second_in_a_child)}"], fields[1..]);
        Assert.InRange(double.Parse(fields[0], CultureInfo.InvariantCulture), 1, double.MaxValue);
    }

    /// <summary>Fields 14 and 15 of the stat file are the shell's CPU time, in hundredths of a second.</summary>
    [Fact(Explicit = true)]
    public async Task Uses_a_cpu_second_in_a_child()
    {
        const string Script = "while read -r stat </proc/$$/stat; set -- $stat; [ $((${14} + ${15})) -le 100 ]; do :; done";
        Assert.Null(Environment.GetEnvironmentVariable(RecordCpuTimeAttribute.Variable));
        Assert.Equal(0, (await TestProcess.RunAsync(new ProcessStartInfo("sh", ["-c", Script]))).ExitCode);
    }

    [Theory(Explicit = true)]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Hangs(bool blocksThread)
    {
        using var never = new SemaphoreSlim(0);
        Assert.True(blocksThread ? Block(never) : await never.WaitAsync(Timeout.Infinite, CancellationToken.None));

        static bool Block(SemaphoreSlim semaphore) => semaphore.Wait(Timeout.Infinite, CancellationToken.None);
    }

    [Fact(Explicit = true)]
    public Task Needs_an_absent_program() => TestProcess.RunAsync(new ProcessStartInfo("absent-program"));

    [Fact(Explicit = true)]
    public async Task Leaves_processes()
    {
        const string Script = """
            exec >"$PROCESS_IDS" 2>&1
            sleep 3600 & echo $!
            setsid sleep 3600 & echo $!
            eval "$LAST_COMMAND"
            """;
        Assert.Equal(0, (await TestProcess.RunAsync(new ProcessStartInfo("sh", ["-c", Script]))).ExitCode);
    }

    private static ProcessStartInfo TestRun(string method) => TestProcess.Dotnet(
        typeof(TestRunTests).Assembly.Location, "-noColor", "-explicit", "only", "-method", $"{typeof(TestRunTests).FullName}.{method}");

    /// <summary>A process that has ended has no command line, even before its parent collects the exit code.</summary>
    private static bool IsRunning(int id)
    {
        try
        {
            return File.ReadAllText($"/proc/{id}/cmdline").Length > 0;
        }
        catch (IOException)
        {
            return false;
        }
    }
}
