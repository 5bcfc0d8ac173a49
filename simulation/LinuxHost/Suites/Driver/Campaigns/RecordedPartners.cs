using SimGraph.Hosting.Driver.Scenarios;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Search.Jobs;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Shrinking;

namespace SimGraph.Hosting.Suites.Driver.Campaigns;

/// <summary>A recording omits the content of the requests that overlap its own. This runs the tests that send them, and adds it.</summary>
internal static class RecordedPartners
{
    /// <summary>A request that no test sends any more stays without content, so that the replay does not show the finding.</summary>
    public static RunArtifact Restore(RunArtifact artifact, IScenario scenario, CancellationToken cancellation)
    {
        if (scenario is not HostedScenario { Plans: [TestPlan { Test.Confirmation: { Trial.Partner: { } index } job } plan] } hosted
            || job.Partner?.Origin is null)
        {
            return artifact;
        }

        using var assembly = new TestAssembly(hosted, cancellation);
        IReadOnlyList<TestMethod> listed = assembly.Run(new TestRun([], TestRun.QuietSeed), cancellation).Found;
        RequestMessage[] partners = [.. job.Plan.Partners];
        partners[index] = Observe(partners[index], listed, assembly, cancellation);
        TestRun run = plan.Test with { Job = job with { Plan = job.Plan with { Partners = partners } } };
        return artifact with { Plan = PlanText.Write(plan with { Test = run }) };
    }

    /// <summary>Gives a partner the content that it has had in a run of its test. It stays as it is if that run lacks it.</summary>
    public static RequestMessage AsSentIn(ObserveReport? run, RequestMessage partner)
    {
        RequestOrigin origin = partner.Origin!;
        RequestMessage? sent = run?.Requests
            .Where(request => request.Test == origin.Tests[^1] && partner.Route.Includes(request.Route) && !request.OmitsBody)
            .MinBy(request => Math.Abs(request.Number - origin.Number))?.Message;
        return sent is null ? partner : partner with { Url = sent.Url, Headers = sent.Headers, Body = sent.Body };
    }

    private static RequestMessage Observe(
        RequestMessage recorded, IReadOnlyList<TestMethod> listed, TestAssembly assembly, CancellationToken cancellation)
    {
        RequestOrigin origin = recorded.Origin!;
        TestMethod[] tests = [.. origin.Tests.SelectMany(name => listed.Where(test => test.Name == name).Take(1))];
        var run = new TestRun(tests, TestRun.QuietSeed) { Job = new ObserveJob(), IsShared = tests.Length > 1 };
        return AsSentIn(assembly.Run(run, cancellation).Report as ObserveReport, recorded);
    }
}
