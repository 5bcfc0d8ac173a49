using System.Text.RegularExpressions;
using SimGraph.Soak.Processes;
using Xunit;

namespace SimGraph.Tests.Soak.Nightly;

/// <summary>Sessions of several builds and machines. No folder is a repository, so all have the same commit.</summary>
public sealed class SoakBuildTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact, Nightly("commands")]
    public async Task A_faulty_build_runs_the_campaign_that_another_has_passed_and_each_machine_can_reproduce_its_failure()
    {
        await using var server = new PostgresServer();
        await server.StartAsync();
        using SoakProject finder = new() { Scenario = "ledger" }, other = new() { Scenario = "ledger" };
        Assert.Matches(@"Passed\s+50 runs", await finder.SoakAsync(0, server.Campaign(25)));

        finder.SetFaulty(true);
        string found = await finder.SoakAsync(2, server.Campaign(25));
        Assert.Matches(@"(?s)also has a session of build.*New failure.*Failed\s+50 runs.*-shrunk\.simgraph", found);

        // The same build in another folder has nothing left to run, and none of the recordings.
        other.SetFaulty(true);
        string told = await other.SoakAsync(2, server.Campaign(25));
        Assert.DoesNotMatch("seeds from|artifacts", told);
        foreach ((SoakProject machine, string output) in new[] { (finder, found), (other, told) })
        {
            string line = Regex.Match(output, "reproduce  (.*)").Groups[1].Value;
            var command = ChildCommand.Shell(line, machine.PathOf("."), RealTime.NoTimeout);
            ChildResult repeated = await ChildProcess.RunAsync(command, Cancellation);
            Assert.True(repeated.ExitCode == 2, $"{line}: {repeated.Explanation}");
        }
    }

    [Fact]
    public async Task Runs_after_the_build_has_been_replaced_do_not_count_and_the_new_build_begins_anew()
    {
        using var project = new SoakProject { Scenario = "ledger" };
        project.SetFaulty(true);
        using var gate = new RunGate(project);
        await using RunningSoak session = project.Start([]);

        await RunningSoak.DuringAsync(gate.HoldAsync(1, Cancellation), session);
        project.SetFaulty(false);
        Task<string> output = session.EndAsync(7);
        await gate.PassUntilAsync(output, Cancellation);

        Assert.Matches(@"Incomplete: bin/Faulty.dll has changed during the session.*\s+0 runs", await output);
        Task<string> next = project.SoakAsync(0);
        await gate.PassUntilAsync(next, Cancellation);
        Assert.Matches(@"seeds from 1: .* of 1.* ms", await next);
    }
}
