using SimGraph.Hosting.Driver.Scenarios;
using SimGraph.Hosting.Requests.Outcomes;
using SimGraph.Hosting.Requests.Search.Jobs;
using SimGraph.Hosting.Testing.Model;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Shrinking;

namespace SimGraph.Hosting.Testing.Driver.Campaigns;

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

    private static RequestMessage Observe(
        RequestMessage recorded, IReadOnlyList<TestMethod> listed, TestAssembly assembly, CancellationToken cancellation)
    {
        RequestOrigin origin = recorded.Origin!;
        TestMethod[] tests = [.. origin.Tests.SelectMany(name => listed.Where(test => test.Name == name).Take(1))];
        var run = new TestRun(tests, TestRun.QuietSeed) { Job = new ObserveJob(), IsShared = tests.Length > 1 };
        RequestMessage? sent = (assembly.Run(run, cancellation).Report as ObserveReport)?.Requests
            .Where(request => request.Test == origin.Tests[^1] && recorded.Route.Includes(request.Route) && !request.OmitsBody)
            .MinBy(request => Math.Abs(request.Number - origin.Number))?.Message;
        return sent is null ? recorded : recorded with { Url = sent.Url, Headers = sent.Headers, Body = sent.Body };
    }
}
