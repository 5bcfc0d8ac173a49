using SimGraph.Rules.Comparison;
using SimGraph.Rules.Requests;
using SimGraph.Simulation.Reports;
using SimGraph.Simulation.Trace;
using SimGraph.Simulation.Viewer.Suites;

namespace SimGraph.Rules.Judging;

/// <summary>What is wrong with a trial, and how bad that is.</summary>
/// <param name="Rule">The rule that it breaks.</param>
/// <param name="IsError">False if the design may be sound, for one of the <see cref="Doubts"/>.</param>
internal sealed record RequestVerdict(RequestRule Rule, bool IsError)
{
    /// <summary>See <see cref="RequestRule.FamilyOf"/>.</summary>
    public string Name { get; init; } = Rule.Name;

    /// <summary>See <see cref="Breach.Harm"/>.</summary>
    public Harm Harm { get; init; }

    /// <summary>See <see cref="Ruling.Witness"/>.</summary>
    public string? Witness { get; init; }

    public bool IsWitnessed => IsError && Witness is not null;

    /// <summary>What it rests on, if it is an error.</summary>
    public ErrorBasis Basis => Witness is null ? ErrorBasis.Assumed(Rule.Assumption ?? Rule.Claim) : ErrorBasis.Witnessed(Witness);

    /// <summary>See <see cref="Comparison.Witness.IsOpenToTest"/>.</summary>
    public bool IsOpenToTest { get; init; }

    /// <summary>Whether the test has continued with a successful response, and has then failed.</summary>
    public bool FailsTest { get; init; }

    public bool MayBeWitnessedByTest => IsError && !IsWitnessed && IsOpenToTest;

    /// <summary>See <see cref="BlamedColumns.Names"/>.</summary>
    public IReadOnlyList<string> Columns { get; init; } = [];

    /// <summary>The names of the doubts that make it a warning.</summary>
    public IReadOnlyList<string> Doubts { get; init; } = [];

    /// <summary>Whether it is a warning that few teams would act on.</summary>
    public bool IsMinor { get; init; }

    /// <summary>Equal for the trials that one repair corrects. It contains no values and no line numbers.</summary>
    public string Cause { get; init; } = string.Empty;

    /// <summary>Further causes under which a baseline may list it.</summary>
    public IReadOnlyList<string> OtherCauses { get; init; } = [];

    /// <summary>See <see cref="Breach.WiderCause"/>.</summary>
    public string? WiderCause { get; init; }

    /// <summary>Equal for routes that fail at the same lines. Unlike a cause, it is valid for only one build.</summary>
    public string? Site { get; init; }

    /// <summary>Identifies the half-done state of the request, whichever fault has led to it; null if there is none.</summary>
    public string? HalfDoneState { get; init; }

    /// <summary>Whether that state is still there after a retry of the client, or without one.</summary>
    public bool StaysHalfDone { get; init; }

    /// <summary>Whether leases and workers may still change it, so that its own run should wait.</summary>
    public bool NeedsTime { get; init; }

    /// <summary>Whether its doubt depends on a retry of the client that the trial has not made.</summary>
    public bool NeedsRetry { get; init; }

    /// <summary>The <see cref="Trials.TrialResult.ReadPeriod"/> that shows whether its stale entry expires while it is in use.</summary>
    public TimeSpan ReadPeriod { get; init; }

    /// <summary>Whether it may become an error when its doubt is tried.</summary>
    public bool MayRise { get; init; }

    public string Title { get; init; } = string.Empty;

    /// <summary>The line with which a report opens, such as <c>stock 1 count 50 → 48; in sequence 46</c>.</summary>
    public string Values { get; init; } = string.Empty;

    /// <summary>The answers and the committed rows, with and without the fault, and the condition of a warning.</summary>
    public string Explanation { get; init; } = string.Empty;

    /// <summary>The frames of the exception that the explanation shows.</summary>
    public IReadOnlyList<SourceFrame> ExceptionFrames { get; init; } = [];

    public string Repair { get; init; } = Rule.Repair;

    /// <summary>Null unless wrong rows or calls are its reason.</summary>
    public RowTable? Rows { get; init; }

    /// <summary>The tables in which an expected change is missing.</summary>
    public IReadOnlyList<string> IncompleteTables { get; init; } = [];

    /// <summary>The tables whose rows are wrong.</summary>
    public IReadOnlyList<string> Tables { get; init; } = [];

    /// <summary>See <see cref="Breach.AcceptableTable"/>.</summary>
    public string? AcceptableTable { get; init; }

    /// <summary>The lines that name its rule and its repair.</summary>
    public IReadOnlyList<string> Advice => [$"Rule: {Rule.Name}. {Rule.Claim}", $"Repair: {Repair}"];

    /// <summary>
    /// Orders the verdicts of one cause; the most severe is reported. At equal severity, lasting damage counts more than a clean failure.
    /// </summary>
    public (bool IsError, bool IsMajor, bool IsLasting) Gravity => (IsError, !IsMinor, StaysHalfDone);

    /// <summary>Whether another error with its cause is about other data, so that it remains after the repair of this one.</summary>
    public bool LeavesOpen(RequestVerdict other)
    {
        // One transaction repairs all the writes that a fault can separate, but each column of an overlap needs its own guard.
        bool isOverlap = Harm == Harm.Conflict && other.Harm == Harm.Conflict;
        if (!IsError || !other.IsError || Cause != other.Cause || (Rule == other.Rule && !isOverlap))
        {
            return false;
        }

        if (Columns is not [] && other.Columns is [var column, ..])
        {
            return !Columns.Contains(column);
        }

        return Rule != other.Rule && Tables is not [] && other.Tables is not [] && !Tables.Intersect(other.Tables).Any();
    }

    /// <summary>Whether a finding with this verdict also stands for another, which then needs no run of its own.</summary>
    public bool Covers(RequestVerdict other)
    {
        if (Cause != other.Cause || Gravity.CompareTo(other.Gravity) < 0 || LeavesOpen(other))
        {
            return false;
        }

        // A test may check one of two tables whose writes can be lost.
        bool mayShowMore = other.IsWitnessed || (other.MayBeWitnessedByTest && !(IsOpenToTest && other.Tables.All(Tables.Contains)));
        if (mayShowMore && !IsWitnessed)
        {
            return false;
        }

        // A baseline may accept one rule or one doubt of a cause, and not another.
        if (other is { IsError: true } or { MayRise: true })
        {
            return IsError && Rule == other.Rule;
        }

        return IsError || other.IsMinor || other.Doubts.All(Doubts.Contains);
    }
}
