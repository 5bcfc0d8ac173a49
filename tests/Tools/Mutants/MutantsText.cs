using System.Globalization;
using SimGraph.Soak.Rendering;
using SimGraph.Soak.Results;

namespace SimGraph.Soak.Tools.Mutants;

/// <summary>The text about planted defects that all output formats share.</summary>
internal static class MutantsText
{
    private const int ShrunkOperationsTarget = 10;
    private const int ShrunkFaultsTarget = 3;
    private static readonly TimeSpan ShrunkTimeTarget = TimeSpan.FromSeconds(60);
    private static readonly TimeSpan MedianTarget = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan LongestTarget = TimeSpan.FromMinutes(10);

    /// <summary>The violation or test that found the defect, or why it was not found.</summary>
    public static string FoundAs(DefectOutcome outcome) => outcome.Verdict switch
    {
        DefectVerdict.Found => $"{ClassOf(outcome)}: {outcome.Shown!.Name}",
        DefectVerdict.FoundByTest => $"test: {outcome.Defect.Test}",
        DefectVerdict.Survived => outcome.Defect.Test is { } test ? $"SURVIVED {test}" : "SURVIVED",
        _ => $"NOT TRIED: {outcome.Problem}",
    };

    public static string ClassOf(DefectOutcome outcome) => outcome.Shown!.Class.ToString().ToLowerInvariant();

    public static string Effort(DefectOutcome outcome) => outcome.WasExplored
        ? string.Create(
            CultureInfo.InvariantCulture,
            $"{(outcome.Shown is { } shown ? $", seed {shown.Seed}" : string.Empty)}, {Runs(outcome)} "
                + $"{(outcome.Runs == 1 ? "run" : "runs")}, {Seconds(outcome.WallTime)} s, {Seconds(outcome.CpuTime)} s of CPU time")
        : string.Empty;

    public static string Runs(DefectOutcome outcome) => outcome.WasExplored ? Quantity.Count(outcome.Runs) : string.Empty;

    public static string Seed(DefectOutcome outcome) => outcome.Shown?.Seed.ToString(CultureInfo.InvariantCulture) ?? string.Empty;

    public static string WallSeconds(DefectOutcome outcome) => outcome.WasExplored ? Seconds(outcome.WallTime) : string.Empty;

    public static string CpuSeconds(DefectOutcome outcome) => outcome.WasExplored ? Seconds(outcome.CpuTime) : string.Empty;

    public static string Style(DefectOutcome outcome) => outcome.Verdict switch
    {
        DefectVerdict.Found or DefectVerdict.FoundByTest => "green",
        _ => "red bold",
    };

    public static IEnumerable<string> Totals(MutantsResult result)
    {
        int byTest = result.Count(DefectVerdict.FoundByTest);
        yield return $"{result.Count(DefectVerdict.Found)} found, "
            + $"{(byTest > 0 ? $"{byTest} found by a test, " : string.Empty)}{result.Count(DefectVerdict.Survived)} survived, "
            + $"{result.Count(DefectVerdict.NotTried)} not tried";
        if (result.Outcomes.Count(static outcome => outcome.SeedSurvivedEdit is not null) is > 0 and int edited)
        {
            int survived = result.Outcomes.Count(static outcome => outcome.SeedSurvivedEdit == true);
            yield return $"seeds that still show it after the edit: {survived} of {edited}"
                + (survived == edited ? string.Empty : "; not those of " + string.Join(
                    ", ", result.Outcomes.Where(static one => one.SeedSurvivedEdit == false).Select(static one => one.Defect.Patch)));
        }

        foreach (DefectOutcome outcome in result.Outcomes.Where(static outcome => outcome.Campaigns is not null))
        {
            yield return $"{outcome.Defect.Patch}: {Tally(outcome.Campaigns!)}"
                + (outcome.EditedCampaigns is { } other ? $"; with the edit: {Tally(other)}" : string.Empty);
        }

        if (ShrunkOnes(result) is { Length: > 0 } shrunk)
        {
            int small = shrunk.Count(
                static outcome => outcome.Shrunk is { Operations: <= ShrunkOperationsTarget, Faults: <= ShrunkFaultsTarget });
            yield return $"shrunk to at most {ShrunkOperationsTarget} operations and {ShrunkFaultsTarget} faults: {small} of "
                + $"{shrunk.Length}";
        }

        if (result.MedianCpuTime is { } median)
        {
            yield return $"median of those found: {Seconds(median)} s of CPU time";
        }

        if (result.Longest is { } longest)
        {
            yield return $"longest: {longest.Defect.Patch}, {Seconds(longest.WallTime)} s, {Seconds(longest.CpuTime)} s of CPU time";
        }

        if (result.Interrupted)
        {
            yield return "Interrupted. The results above are partial.";
        }
    }

    public static DefectOutcome[] ShrunkOnes(MutantsResult result) =>
        [.. result.Outcomes.Where(static outcome => outcome.Shrunk is not null)];

    /// <summary>The size of the shrunk failure; empty if it was not shrunk.</summary>
    public static string ShrunkTo(DefectOutcome outcome) => outcome.Shrunk is { } small
        ? string.Create(
            CultureInfo.InvariantCulture,
            $"{small.Operations} {(small.Operations == 1 ? "operation" : "operations")}, {small.Faults} "
                + $"{(small.Faults == 1 ? "fault" : "faults")} in {small.WallSeconds:0.0} "
                + $"s{(small.IsFinished ? string.Empty : ", not to its end")}")
        : string.Empty;

    /// <summary>Each target, and whether it was met. Empty if no defect was tried.</summary>
    public static IEnumerable<(string Text, bool Met)> Targets(MutantsResult result)
    {
        int tested = result.Outcomes.Count(static outcome => outcome.Defect.Test is not null);
        if (tested > 0)
        {
            int byTest = result.Count(DefectVerdict.FoundByTest);
            yield return ($"every listed defect that only a test can show is found by it: {byTest} of {tested}",
                byTest == tested && !result.Interrupted);
        }

        int tried = result.Outcomes.Count - tested;
        if (tried == 0)
        {
            yield break;
        }

        int found = result.Count(DefectVerdict.Found);
        yield return ($"every listed defect that runs can show is found: {found} of {tried}", found == tried && !result.Interrupted);
        if (result.MedianCpuTime is { } median)
        {
            yield return ($"median below {Seconds(MedianTarget)} s of CPU time: {Seconds(median)} s", median < MedianTarget);
        }

        if (result.Longest is { } longest)
        {
            yield return ($"none over {LongestTarget.TotalMinutes:0} min: the longest took {Seconds(longest.WallTime)} s",
                longest.WallTime <= LongestTarget);
        }

        if (ShrunkOnes(result) is { Length: > 0 } shrunk)
        {
            yield return ShrinkTarget([.. shrunk.Select(static outcome => outcome.Shrunk!)]);
        }
    }

    private static string Tally(CampaignTally tally) => $"found in {tally.Found} of {tally.Outcomes.Count} campaigns"
        + (tally.CpuTimePerFind is { } time ? $", {Seconds(time)} s of CPU time for each find" : string.Empty);

    private static (string Text, bool Met) ShrinkTarget(ShrinkSummary[] shrunk)
    {
        double operations = Median.Of(shrunk.Select(static small => (double)small.Operations));
        double faults = Median.Of(shrunk.Select(static small => (double)small.Faults));
        double seconds = Median.Of(shrunk.Select(static small => small.WallSeconds));
        string text = string.Create(
            CultureInfo.InvariantCulture,
            $"shrunk to {ShrunkOperationsTarget} operations, {ShrunkFaultsTarget} faults in {ShrunkTimeTarget.TotalSeconds:0} s, median: "
                + $"{operations:0.#}, {faults:0.#}, {seconds:0.0} s");
        return (text, operations <= ShrunkOperationsTarget && faults <= ShrunkFaultsTarget && seconds < ShrunkTimeTarget.TotalSeconds);
    }

    public static string Seconds(TimeSpan time) => time.TotalSeconds.ToString("0.0", CultureInfo.InvariantCulture);
}
