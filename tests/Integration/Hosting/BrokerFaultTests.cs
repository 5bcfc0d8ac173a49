using SimGraph.Hosting.Suites.Driver.Campaigns;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Rules.Search.Jobs;
using SimGraph.Rules.Trials;
using Xunit;

namespace SimGraph.Tests.Hosting;

/// <summary>Injects faults into the message of BrokerCallTests in tests/Programs/DatabaseTests.</summary>
public sealed class BrokerFaultTests(PatchingFixture fixture)
{
    [Fact]
    public void The_client_sees_each_fault_and_only_a_lost_confirm_leaves_the_message()
    {
        CancellationToken cancellation = TestContext.Current.CancellationToken;
        string path = BuiltPrograms.Of("tests/Programs/DatabaseTests", "SimGraph.DatabaseTests");
        using var assembly = new TestAssembly(path, fixture.Runtime, cancellation);
        var run = new TestRun([new("SimGraph.DatabaseTests.BrokerCallTests", "Publishes")], TestRun.QuietSeed);

        TestRunResult result = assembly.Run(run with { Job = new ScreenJob(new()) }, cancellation);

        var report = result.Report as ScreenReport;
        Assert.True(report is { References: [_, ..] }, result.Message);
        Assert.Equal(
            ["RequestLost: 500, 0 messages", "AnswerLost: 500, 1 messages", "TransientError: 500, 0 messages"],
            from one in report.Trials
            where one.Trial.Kind is CallFailureTrial
            select $"{one.Trial.Kind.Fault}: {one.First.Status}, {one.First.Effects.Count} messages");
    }
}
