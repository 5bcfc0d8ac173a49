// A soak session and a shrinker must recognize a defect in other runs and other builds. So a detail has no times, line numbers, replica
// numbers, or ordinals that the compiler gives to lambdas.

using System.Text.RegularExpressions;
using SimGraph.Hosting.Running;
using SimGraph.Hosting.Systems;
using SimGraph.Hosting.Threads;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Failures;

/// <summary>Distinguishes the defects that fail one check of hosted programs: by service, exception type and method.</summary>
internal static partial class FailureDetail
{
    /// <summary>Returns null if the name of the check is all that is known.</summary>
    /// <param name="violation">A violation whose message does not yet include the output of the programs.</param>
    /// <param name="plan">The plan of its run.</param>
    public static string? Of(Violation violation, HostedPlan plan)
    {
        string[] lines = violation.Message.Split('\n');
        string? exception = ExceptionType.Match(violation.Message) is { Success: true } found ? found.Groups[1].Value : null;

        // The stacks of a run that does not end show where it was by chance.
        bool hasCulprit = violation.Class is not (ViolationClass.Liveness or ViolationClass.Harness);
        string?[] parts =
        [
            ServiceIn(lines[0], plan),
            ExitCode.Match(lines[0]) is { Success: true } code ? code.Value : null,
            hasCulprit && exception is not null && !violation.Name.EndsWith(exception, StringComparison.Ordinal) ? exception : null,
            hasCulprit ? MethodIn(lines) : null,
        ];
        return string.Join(", ", parts.OfType<string>()) is [_, ..] detail ? detail : null;
    }

    private static string? ServiceIn(string line, HostedPlan plan)
    {
        IEnumerable<(string Machine, string Service)> machines = plan.System is { Rules.ListsMachines: false } system
            ? system.Services.SelectMany(SystemPlan.MachinesOf, static (service, machine) => (machine, service.Name))
            : plan.Machines.Select(static text => text.Split('=')[0]).Select(static machine => (machine, Number.Replace(machine, "N")));
        return Subject.Matches(line)
            .SelectMany(word => machines.Where(one => one.Machine == word.Value), static (_, one) => one.Service).FirstOrDefault();
    }

    // A frame with a source line is the user's own code, and one without is in a package.
    private static string? MethodIn(string[] lines) => lines
        .Select(static line => (Method: Frame.Match(line).Groups[1].Value, HasSource: line.Contains(":line ", StringComparison.Ordinal)))
        .Where(static frame => frame.Method.Length > 0 && !StackText.IsFramework(frame.Method)
            && !frame.Method.StartsWith("Interop.", StringComparison.Ordinal))
        .OrderByDescending(static frame => frame.HasSource)
        .Select(static frame => Generated.Replace(frame.Method.Replace("g__", ".", StringComparison.Ordinal), string.Empty))
        .FirstOrDefault();

    [GeneratedRegex(@"(?<=^|\b(?:of|on|for|check|service) )\w(?:[\w.-]*\w)?")]
    private static partial Regex Subject { get; }

    [GeneratedRegex(@"(?<=ended with )exit code -?[0-9]+")]
    private static partial Regex ExitCode { get; }

    [GeneratedRegex(@"(?:^|\n|failed: |threw )(?:\w+[.+])*(\w*Exception)\b")]
    private static partial Regex ExceptionType { get; }

    [GeneratedRegex(@"^\s+at ([^\s(]+)\(")]
    private static partial Regex Frame { get; }

    [GeneratedRegex(@"<>c(?:__DisplayClass[0-9_]+)?(?:`[0-9]+)?\.|>d(?:__[0-9]+)?(?:`[0-9]+)?\.MoveNext|(?:b__|\|)[0-9_]+|[<>$]")]
    private static partial Regex Generated { get; }

    [GeneratedRegex("[0-9]+")]
    private static partial Regex Number { get; }
}
