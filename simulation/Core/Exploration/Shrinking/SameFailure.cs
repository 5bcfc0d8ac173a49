using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Exploration.Shrinking;

/// <summary>Runs variants of a failing run and detects those that fail with the same class and signature. Thread-safe.</summary>
internal sealed class SameFailure(IPlannedScenario scenario, Violation wanted, CancellationToken abort)
{
    /// <summary>Even a new process inlines methods in a long run. The signature can then name their caller.</summary>
    public static bool IsSame(Violation variant, Violation wanted) => ViolationSignature.AreSame(variant, wanted)
        || (HeadOf(variant) == HeadOf(wanted) && NamesMethod(wanted)
            && MethodsOf(variant) is { Count: > 0 } methods && methods.IsProperSubsetOf(MethodsOf(wanted)));

    /// <summary>Returns the variant's outcome if it fails in the same way within the step limit; otherwise null.</summary>
    public ScenarioOutcome? Find(FailingCase variant, long stepsMax) =>
        Find(variant.Seed, variant.CreateChoices(), variant.Plan, stepsMax);

    public ScenarioOutcome? Find(ulong seed, IChoiceSource choices, object plan, long stepsMax) =>
        IfSame(TryRun(scenario, new ScenarioRequest { Seed = seed, Choices = choices, StopAtStep = stepsMax, Abort = abort }, plan));

    public ScenarioOutcome? IfSame(ScenarioOutcome? outcome) =>
        outcome is { Result.Violation: { } violation } && IsSame(violation, wanted) ? outcome : null;

    /// <summary>Runs an edited plan. Returns null if the scenario throws.</summary>
    public static ScenarioOutcome? TryRun(IPlannedScenario scenario, ScenarioRequest request, object plan)
    {
        try
        {
            return scenario.Run(request, plan);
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
