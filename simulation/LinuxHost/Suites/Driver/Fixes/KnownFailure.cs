using SimGraph.Hosting.Suites.Driver.Campaigns;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Rules.Routes;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Suites.Driver.Fixes;

/// <summary>A finding of tests, as a recording or the state of soak sessions remembers it.</summary>
/// <param name="Name">The cause of a request's finding; otherwise the test with the signature.</param>
/// <param name="Tests">The names of the tests of its run.</param>
/// <param name="Context">What its search has seen around it.</param>
internal sealed record KnownFailure(string Name, IReadOnlyList<string> Tests, FindingContext Context)
{
    /// <summary>Whether a search of requests has found it.</summary>
    public bool IsSwept { get; init; }

    /// <summary>The failing run, if it is known. Its tests are those of an earlier build.</summary>
    public TestRun? Run { get; init; }

    public static KnownFailure Of(TestPlan recorded, Violation violation)
    {
        TestRun run = TestPlan.RunOf(recorded);
        bool isSearched = run.Confirmation is not null;
        string name = (isSearched ? violation.Detail : null) ?? ViolationSignature.Of(violation);
        string[] tests = [.. run.NeededTests()];
        return new KnownFailure(name, tests, recorded.Context ?? FindingContext.Of(run)) { IsSwept = isSearched, Run = run };
    }

    /// <summary>Whether a finding is this failure, at any rank.</summary>
    public bool Is(TestFinding finding) =>
        finding.Signatures.Any(signature => signature == Name || ViolationSignature.Join(finding.Test, signature) == Name)
        || (IsSwept && finding.Signatures.Contains(Route.WithoutIndex(Name)));

    /// <summary>Whether a finding is this failure, or an error that its report has joined with it.</summary>
    public bool StandsFor(TestFinding finding) => Is(finding) || finding.Signatures.Intersect(Context.SameColumn ?? []).Any();

    /// <summary>Whether a finding was absent from the recorded search; false if the recording does not say.</summary>
    public bool IsNew(TestFinding other) => !StandsFor(other) && Context.Others?.ContainsKey(other.Key) == false;

    /// <summary>Whether a finding needs a request of a route that had no part in this failure.</summary>
    public bool NeedsFurtherRoute(TestFinding other) =>
        Context.Routes is not [] && FindingContext.Of(other.Run).Routes.Any(route => !Context.Routes.Any(known => known.Includes(route)));

    /// <summary>The routes that a check must cover. Older soak state has them only as a part of the name.</summary>
    public IReadOnlyList<Route> RoutesAmong(IEnumerable<Route> all) => Context.Routes is []
        ? [.. all.Where(route => $"{Name} ".Contains($" {route} ", StringComparison.Ordinal))]
        : [.. Context.Routes.SelectMany(known => all.Where(known.Includes).DefaultIfEmpty(known)).Distinct()];
}
