using SimGraph.Rules.Coverage;
using SimGraph.Rules.Findings;

namespace SimGraph.Rules.Search.Jobs;

/// <summary>A run that the search asks for: these tests start a new application, and the job is executed there.</summary>
/// <param name="tests">The names of the tests, in their order.</param>
/// <param name="job">The job.</param>
internal sealed class SearchRun(IReadOnlyList<string> tests, RequestJob job)
{
    /// <summary>Tells the parts of the search that wait for it.</summary>
    public event Action? Completed;

    public IReadOnlyList<string> Tests => tests;

    public RequestJob Job => job;

    public JobResult Result
    {
        get => field ?? throw new InvalidOperationException("The run has not ended.");
        private set;
    }

    /// <summary>Null unless its trial has broken a rule.</summary>
    public RequestFinding? Finding => Result.Finding;

    public bool IsError => Finding?.Verdict.IsError ?? true;

    /// <summary>The gap to report if it has not reached its trials.</summary>
    public CoverageGap Gap =>
        Result.Message is [] ? RequestGaps.OtherRequest(tests[^1]) : RequestGaps.RunFailed(tests[^1], Result.Message);

    public void Complete(JobResult result)
    {
        Result = result;
        Completed?.Invoke();
    }
}
