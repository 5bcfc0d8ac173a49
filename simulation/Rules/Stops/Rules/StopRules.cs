namespace SimGraph.Rules.Stops.Rules;

/// <summary>All rules for stops. If a stop breaks several, the first error counts, or else the first warning.</summary>
internal static class StopRules
{
    public static IReadOnlyList<StopRule> All { get; } =
        [new StopHangs(), new StopTimesOut(), new SecondStop(), new LateAction(), new EndlessWork(), new OpenResource()];
}
