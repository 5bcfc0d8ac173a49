using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Exploration.Shrinking;

/// <summary>Runs variants of a failing run and detects those that fail with the same class and signature.</summary>
internal static class SameFailure
{
    /// <summary>Even a new process inlines methods in a long run. The signature can then name their caller.</summary>
    public static bool IsSame(Violation variant, Violation wanted) => ViolationSignature.AreSame(variant, wanted)
        || (HeadOf(variant) == HeadOf(wanted) && NamesMethod(wanted)
            && MethodsOf(variant) is { Count: > 0 } methods && methods.IsProperSubsetOf(MethodsOf(wanted)));

    /// <summary>A failure ends its run early, so a variant with fewer faults may take far more steps.</summary>
    public static long StepsOfVariant(long steps) => Math.Max(1_000_000, 4 * steps);

    /// <param name="variant">The result of a variant; null if it has thrown, or was abandoned.</param>
    /// <param name="wanted">The violation of the failing run.</param>
    public static VariantEnd Judge(RunResult? variant, Violation wanted) => variant switch
    {
        { Violation: { } violation } => IsSame(violation, wanted) ? VariantEnd.FailsAlike : VariantEnd.FailsOtherwise,
        { Stopped: false } => VariantEnd.Passes,
        _ => VariantEnd.Unknown,
    };

    /// <summary>Runs an edited plan. Returns null if the scenario throws.</summary>
    public static ScenarioOutcome? TryRun(IPlannedScenario scenario, ScenarioRequest request, object plan) =>
        TryRun(() => scenario.Run(request, plan));

    /// <summary>Runs a variant. Returns null if the scenario throws.</summary>
    public static ScenarioOutcome? TryRun(Func<ScenarioOutcome> variant)
    {
        try
        {
            return variant();
        }
#pragma warning disable CA1031 // An invalid plan can throw any exception; such a variant does not reproduce the failure.
        catch (Exception)
#pragma warning restore CA1031
        {
            return null;
        }
    }

    private static (ViolationClass, string, string?, string) HeadOf(Violation violation) =>
        (violation.Class, violation.Name, violation.ExceptionType, ViolationSignature.WithoutNumbers(violation.Message.Split('\n')[0]));

    private static bool NamesMethod(Violation violation) => CodeFrame.CulpritOf(violation.Frames) is { } culprit
        && violation.Detail?.EndsWith($", {culprit.StableName}", StringComparison.Ordinal) == true;

    private static HashSet<string> MethodsOf(Violation violation) =>
        [.. violation.Frames.Where(static frame => !frame.IsOfFramework).Select(static frame => frame.Method)];
}
