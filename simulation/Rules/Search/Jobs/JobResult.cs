using SimGraph.Rules.Coverage;
using SimGraph.Rules.Findings;

namespace SimGraph.Rules.Search.Jobs;

/// <summary>How the run of a job has ended.</summary>
/// <param name="Report">Null if its process has died.</param>
internal sealed record JobResult(JobReport? Report)
{
    /// <summary>Whether the tests have passed, or the job has ended them on purpose.</summary>
    public bool HasPassed { get; init; } = true;

    /// <summary>Why they have not.</summary>
    public string Message { get; init; } = string.Empty;

    /// <summary>See <see cref="ConfirmJob.Judge"/>.</summary>
    public RequestFinding? Finding { get; init; }

    /// <summary>The signature of the race on a collection that has ended the run, if one has.</summary>
    public string? Race { get; init; }

    /// <summary>Whether an earlier command has had this run.</summary>
    public bool IsReused { get; init; }

    /// <summary>Null unless an earlier result was looked for in vain.</summary>
    public RerunReason? RerunReason { get; init; }

    /// <summary>Identifies its defect; null if it shows none.</summary>
    public string? Cause => Finding?.Verdict.Cause ?? Race;
}
