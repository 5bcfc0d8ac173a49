namespace SimGraph.Hosting.Model.Violations;

/// <summary>The violations of a run that exceeds its limits in real time, whose process dies, or whose simulator fails.</summary>
internal static class UnfinishedRun
{
    public const string Stuck = "hosted.stuck";
    public const string EndlessRun = "hosted.endless-run";
    public const string EndedWithoutResult = "hosted.process-ended";
    public const string SimulatorError = "hosted.simulator-error";
}
