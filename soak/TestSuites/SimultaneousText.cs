using SimGraph.Hosting.Suites.Driver.Campaigns;
using SimGraph.Hosting.Suites.Model;

namespace SimGraph.Soak.TestSuites;

/// <summary>Describes what simultaneous copies of a request have shown.</summary>
internal static class SimultaneousText
{
    public static string[] Story(TestFinding finding) =>
    [
        .. TestText.Lines(finding.Result.Message, int.MaxValue),
        "Why: the request runs at the same time as a copy of it, a timer or other background work",
        $"Repair: {RepairOf(finding.Result.Verdict)}",
        .. TestText.Lines($"Test: {finding.Test}", 1),
    ];

    private static string RepairOf(TestVerdict verdict) => verdict switch
    {
        TestVerdict.Hung => "Take the locks in the same order everywhere, or release the first before taking the second.",
        TestVerdict.CollectionRace => "Use a concurrent collection, hold one lock for every use, or give each request its own object.",
        _ => "Use a lock or an interlocked operation, or keep the value in the scope of the request.",
    };
}
