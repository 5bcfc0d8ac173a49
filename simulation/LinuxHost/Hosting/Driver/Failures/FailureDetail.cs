// A soak session and a shrinker must recognize a defect in other runs and other builds. So a detail has no times, line numbers, replica
// numbers, or ordinals that the compiler gives to lambdas.

using SimGraph.Hosting.Model.Plans;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Driver.Failures;

/// <summary>Distinguishes the defects that fail one check of hosted programs: by service, exception type and method.</summary>
internal static class FailureDetail
{
    /// <summary>Returns null if the name of the check is all that is known.</summary>
    public static string? Of(Violation violation, HostedPlan plan)
    {
        if (violation.Detail is { } known)
        {
            return known;
        }

        // A run that does not end is stopped at an arbitrary point, so its stacks do not identify the cause.
        bool hasCulprit = violation.Class is not (ViolationClass.Liveness or ViolationClass.Harness);
        string?[] parts =
        [
            violation.Machine is { } machine ? ServiceOf(machine, plan) : null,
            violation.ExitCode is { } code ? FormattableString.Invariant($"exit code {code}") : null,
            hasCulprit ? ExceptionOf(violation) : null,
            hasCulprit ? CodeFrame.CulpritOf(violation.Frames)?.StableName : null,
        ];
        return string.Join(", ", parts.OfType<string>()) is [_, ..] detail ? detail : null;
    }

    private static string ServiceOf(string machine, HostedPlan plan) => !plan.System.Rules.ListsMachines
        && plan.System.Services.FirstOrDefault(service => SystemPlan.MachinesOf(service).Contains(machine)) is { } listed
            ? listed.Name : ViolationSignature.WithoutNumbers(machine);

    // Stored signatures have only types with the usual suffix, and none that the check's name contains already.
    private static string? ExceptionOf(Violation violation) => violation.ExceptionType?.Split('`')[0].Split('.', '+')[^1] is { } type
        && type.EndsWith(nameof(Exception), StringComparison.Ordinal) && !violation.Name.EndsWith(type, StringComparison.Ordinal)
            ? type : null;
}
