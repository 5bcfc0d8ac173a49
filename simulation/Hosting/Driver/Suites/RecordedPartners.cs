using SimGraph.Hosting.Driver.Scenarios;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Hosting.Model.Requests;
using SimGraph.Hosting.Model.Suites;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Shrinking;

namespace SimGraph.Hosting.Driver.Suites;

/// <summary>A recording omits the content of the second request of an overlap. This runs the test that sends it, and adds it.</summary>
internal static class RecordedPartners
{
    /// <summary>Returns the recording unchanged if it needs no partner, or if no test sends that request any more.</summary>
    public static RunArtifact Restore(RunArtifact artifact, IScenario scenario, CancellationToken cancellation)
    {
        if (scenario is not HostedScenario { Plans: [{ Test.Requests: { Trial.Partner: { } index } requests } plan] } hosted
            || requests.Partners.ElementAtOrDefault(index) is not { Origin: { } origin } recorded)
        {
            return artifact;
        }

        using var assembly = new TestAssembly(hosted, cancellation);
        if (Observe(origin, recorded.Route, assembly, cancellation) is not { } message)
        {
            return artifact;
        }

        RequestMessage[] partners = [.. requests.Partners];
        partners[index] = message with { Route = recorded.Route, Origin = origin };
        TestRun run = plan.Test with { Requests = requests with { Partners = partners } };
        return artifact with { Plan = PlanText.Write(plan with { Test = run }) };
    }

    private static RequestMessage? Observe(RequestOrigin origin, string route, TestAssembly assembly, CancellationToken cancellation)
    {
        var quiet = new TestRun([], TestRun.QuietSeed);
        ILookup<string, TestMethod> listed = assembly.Run(quiet, cancellation).Found.ToLookup(static test => test.Name);
        TestMethod[] tests = [.. origin.Tests.SelectMany(name => listed[name].Take(1))];
        TestRun run = quiet with { Tests = tests, Requests = new RequestPlan(), IsShared = tests.Length > 1 };
        return assembly.Run(run, cancellation).Requests?.Requests
            .Where(request => request.Test == origin.Tests[^1] && request.Route == route)
            .MinBy(request => Math.Abs(request.Number - origin.Number))?.Message;
    }
}
