namespace SimGraph.Rules.Trials;

/// <summary>All kinds of trials.</summary>
internal static class TrialKinds
{
    /// <summary>In the order in which they are tried. Those that most often damage the process come last.</summary>
    public static IReadOnlyList<TrialKind> All { get; } =
    [
        Reference.Once,
        Reference.Sequence,
        Reference.PartnerFirst,
        new SlowTaskTrial(),
        new RedeliveryTrial(),
        new OverlapTrial(),
        new RepetitionTrial(),
        .. CallFailureTrial.ForEachFault(),
        new CancellationTrial(),
        new DelayTrial(),
        new TimeoutTrial(),
        new RestartTrial(),
        new BacklogRestartTrial(),
        new BacklogDelayTrial(),
        new CrashTrial(),
        new UndisturbedTrial(),
        new SimultaneousTrial(),
    ];

    /// <exception cref="NotSupportedException">No kind has this name.</exception>
    public static TrialKind Named(string name)
    {
        for (int index = 0; index < All.Count; index++)
        {
            if (All[index].Name == name)
            {
                return All[index];
            }
        }

        throw new NotSupportedException($"There is no trial '{name}'. A new kind must be listed in {nameof(TrialKinds)}.");
    }
}
