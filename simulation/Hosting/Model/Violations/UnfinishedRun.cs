namespace SimGraph.Hosting.Model.Violations;

/// <summary>The names of the violations of a run that exceeds its limits in real time, or whose process dies.</summary>
internal static class UnfinishedRun
{
    public const string Stuck = "hosted.stuck";
    public const string EndlessRun = "hosted.endless-run";
    public const string EndedWithoutResult = "hosted.process-ended";
}
