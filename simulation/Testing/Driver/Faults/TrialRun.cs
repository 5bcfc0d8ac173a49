using SimGraph.Hosting.Requests.Findings;
using SimGraph.Hosting.Requests.Trials;
using SimGraph.Hosting.Testing.Model;

namespace SimGraph.Hosting.Testing.Driver.Faults;

/// <summary>A run that a <see cref="RequestSearch"/> asks for. The campaign adds the result before the search continues.</summary>
internal sealed class TrialRun(IReadOnlyList<TestMethod> tests, RequestPlan plan)
{
    public RequestPlan Plan => plan;

    public TestRun Run { get; } = new(tests, TestRun.QuietSeed) { Requests = plan };

    public TestRunResult Result
    {
        get => field ?? throw new InvalidOperationException("The run has not ended.");
        set;
    }

    /// <summary>Null unless its trial has broken a rule.</summary>
    public RequestFinding? Finding => Result.Finding;

    public bool IsError => Finding?.Verdict.IsError ?? true;
}
