using SimGraph.Hosting;
using SimGraph.Hosting.Driver.Launching;
using SimGraph.Hosting.Driver.Scenarios;
using SimGraph.Hosting.Model.Servers;
using SimGraph.Hosting.Suites.Driver.Failures;
using SimGraph.Hosting.Suites.Driver.Scenarios;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Rules.Exceptions;
using SimGraph.Simulation.Kernel;
using Xunit;

namespace SimGraph.Tests.Hosting;

public sealed class StandInEvidenceTests
{
    private const string NoLibrary = "u: error while loading shared libraries: libf.so: cannot open file: No such file or directory";
    private const string NewFunction = "ERROR:  function uuidv7() does not exist at character 8";

    [Theory]
    [InlineData("postgres:18", NewFunction, "PostgreSQL 15.4 stands in for postgres:18, which can cause `function uuidv7() does not")]
    [InlineData("postgres", NewFunction, "install that version, or save the image")]
    [InlineData("example.com/team/postgres:15", "extension \"vector\" is not available", "is taken for a mirror")]
    [InlineData("redis:15.6", "ERR unknown command 'hexpire', with args", "`ERR unknown command 'hexpire'`")]
    public void An_error_of_a_difference_is_not_the_failure_of_the_test(string image, string error, string expected) =>
        Assert.All([Judge(image, error, printed: string.Empty), Judge(image, "Status 500", error)], result =>
        {
            Assert.Equal(TestVerdict.NotSimulated, result.Verdict);
            Assert.Contains(expected, result.Message.Split('\n')[0], StringComparison.Ordinal);
        });

    [Theory]
    [InlineData("postgres:15.1-alpine", NewFunction)]
    [InlineData("postgres:18", "ERROR:  relation \"orders\" does not exist")]
    [InlineData("postgres:18", "Assert.Equal() Failure")]
    [InlineData("redis:15.4.1", "ERR unknown command 'hexpire'")]
    public void Any_other_failure_stays(string image, string error) =>
        Assert.Equal(TestVerdict.Failed, Judge(image, error, error).Verdict);

    [Fact]
    public void A_printed_error_does_not_excuse_a_flaky_test() =>
        Assert.Equal(TestVerdict.Failed, Judge("postgres:18", "Assert.Equal() Failure", NewFunction, seed: 1).Verdict);

    [Theory]
    [InlineData(true, $"0.1 a | {NoLibrary}")]
    [InlineData(true, "0.1 a | u: /lib/libc.so.6: version `GLIBC_2.38' not found (required by u)", "0.1 b | ready")]
    [InlineData(false, $"0.1 b | {NoLibrary}")]
    [InlineData(false, $"0.1 a | {NoLibrary}", "0.2 a | order 17 is charged twice")]
    public void A_missing_library_excuses_only_the_exit_that_it_causes(bool isOfMachine, params string[] printed)
    {
        var evidence = new StandInEvidence();
        evidence.Add([MachineCheck.NoLibrary]);
        Array.ForEach(printed, evidence.Observe);
        RunResult world = new World(new WorldOptions()).Run(static (_, _) => Task.CompletedTask);
        var exit = new Violation(ViolationClass.Safety, HostedChecks.ExitCode, string.Concat(printed)) { Machine = "a", ExitCode = 1 };

        Assert.Equal(isOfMachine, evidence.Annotate(world with { Violation = exit }).Violation!.Name == "hosted.environment");
    }

    private static TestRunResult Judge(string image, string failure, string printed, ulong seed = TestRun.QuietSeed)
    {
        Preset preset = Preset.Of(image)!;
        var server = new InstalledServer(preset, $"/installed/bin/{preset.Program}", new Version(15, 4));
        var evidence = new StandInEvidence();
        evidence.Add(server.DifferencesFrom(new HostedService("db", new HostedProgram(server.Path)) { Image = image }));
        evidence.Observe(printed);
        RunResult world = new World(new WorldOptions()).Run(static (_, _) => Task.CompletedTask);
        RunResult failed = TestResults.Judge(world, new TestRunResult { Verdict = TestVerdict.Failed, Message = failure });
        return TestResults.Of(evidence.Judge(failed, new TestRun([new TestMethod("Orders", "Creates")], seed)))!;
    }
}
