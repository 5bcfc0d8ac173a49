using System.Net.Sockets;
using SimGraph.Hosting.Suites.Driver.Campaigns;
using SimGraph.Hosting.Suites.Guest.Session.Observations;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Soak;
using SimGraph.Soak.Commands.Arguments;
using SimGraph.Soak.Commands.Tests;
using SimGraph.Soak.TestSuites;
using Xunit;
using static SimGraph.Tests.Hosting.Suites.ScriptedSuite;

namespace SimGraph.Tests.Hosting.Suites;

public sealed class SuiteRankingTests
{
    private static readonly TestMethod A = Test("A.One"), B = Test("B.One");

    [Theory]
    [InlineData("error", 0)]
    [InlineData("race,leak", 0)]
    [InlineData("margin=6ms", 0)]
    [InlineData("margin=7ms", 2)]
    [InlineData("margin", 2)]
    [InlineData("warning", 2)]
    public void The_smallest_margin_of_each_test_is_found_without_seeds_and_listed_first(string failOn, int exitCode)
    {
        // The number of a point is its margin.
        var suite = new ScriptedSuite([A, B], static run => run.Interruptions is [var one] && one.Stall.TotalMilliseconds >= one.Point
            ? Failed(run.Tests[0]) with { Interruptions = [one] }
            : Passed with { TimedPoints = run.Tests[0] == A ? [900, 200] : [40, 900, 7, 8] });

        SuiteReport report = suite.Explore(new() { Seeds = 1, Jobs = 2, FailOn = FailOnArgument.Parse(failOn) });

        Assert.Matches(@"(?s)warning: B\.One .* margin of 7 ms.*warning: A\.One .* margin of 200 ms", TextOf(report));
        Assert.Equal(exitCode, TestCommand.ExitCodeOf(report));
    }

    [Theory]
    [InlineData("warning", 0, @"^\nLeaks that touch nothing shared.*\(2 tests\): A.One, B.One\n.*0 warnings")]
    [InlineData("leak", 2, "warning: A.One leaks")]
    public void Harmless_leaks_are_one_line_unless_they_are_forbidden(string failOn, int exitCode, string text)
    {
        var suite = new ScriptedSuite([A, B], static run => Failed(run.Tests[0]) with { Verdict = TestVerdict.Leak, IsHarmless = true });

        SuiteReport report = suite.Explore(new() { Seeds = 1, FailOn = FailOnArgument.Parse(failOn) });

        Assert.Matches(text, TextOf(report));
        Assert.Equal(exitCode, TestCommand.ExitCodeOf(report));
    }

    [Fact]
    public void Closing_a_socket_is_a_cancellation_and_other_failures_are_not()
    {
        var aborted = new SocketException((int)SocketError.OperationAborted);
        var reset = new SocketException((int)SocketError.ConnectionReset);
        Exception[] cancelled = [aborted, new IOException("read", aborted), new ObjectDisposedException(typeof(Socket).FullName)];
        Exception[] failed = [reset, new AggregateException(aborted, reset), new ObjectDisposedException("Cart")];

        Assert.Equal(cancelled, cancelled.Concat(failed).Where(Cancellations.Includes));
    }

    [Fact]
    public void A_test_that_always_fails_names_the_difference_that_its_code_meets()
    {
        var measuring = new TestMethod(typeof(SuiteRankingTests).FullName!, nameof(MeasureAsync));
        SuiteReport report = new ScriptedSuite([A, measuring], static run => Failed(run.Tests[0])).Explore(new() { Seeds = 1 });
        TestFinding[] findings = [.. report.Findings];

        KnownDifferences.AddTo(findings, typeof(SuiteRankingTests).Assembly.Location);

        Assert.Empty(findings[0].Differences);
        Assert.Matches(@"MeasureAsync\n.*\n +Possible cause: in the simulator, the heap", TextOf(report with { Findings = findings }));
    }

    private static async Task<long> MeasureAsync() => await Task.Run(static () => GC.GetTotalMemory(forceFullCollection: false));

    private static string TextOf(SuiteReport report)
    {
        using var output = new StringWriter { NewLine = "\n" };
        SuiteView.Write(report, Terminal.Of(output, output, isInteractive: false, CancellationToken.None));
        return output.ToString();
    }
}
