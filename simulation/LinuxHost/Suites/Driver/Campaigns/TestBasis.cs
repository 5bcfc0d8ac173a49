using SimGraph.Hosting.Suites.Model;
using SimGraph.Simulation.Reports;

namespace SimGraph.Hosting.Suites.Driver.Campaigns;

/// <summary>Says what the failure of a run rests on.</summary>
internal static class TestBasis
{
    /// <summary>Returns null for a result that is never an error.</summary>
    public static ErrorBasis? Of(TestRunResult result) => result switch
    {
        { Finding: { } request } => request.Verdict.Basis,
        { IsDeadlock: true } => ErrorBasis.Witnessed("Threads wait for each other forever."),
        { Verdict: TestVerdict.Failed } => ErrorBasis.Witnessed("The test fails."),
        { Verdict: TestVerdict.Hung } => ErrorBasis.Witnessed("The test never ends."),
        { Stop: { } stop } => stop.Basis,
        { Verdict: TestVerdict.CollectionRace } =>
            ErrorBasis.Assumed("Threads share this object outside the test too, and it does not tolerate concurrent use."),
        { Verdict: TestVerdict.UnobservedException } => ErrorBasis.Assumed("The failure of this task is not ignored on purpose."),
        { Verdict: TestVerdict.NotRepeatable } => ErrorBasis.Assumed("The test is meant to depend on nothing outside the simulation."),
        _ => null,
    };
}
