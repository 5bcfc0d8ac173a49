using System.Globalization;
using SimGraph.Hosting.Model.Plans;

namespace SimGraph.Hosting.Driver.Failures;

/// <summary>Recovers from a plan what the user has asked for, beyond what its system says.</summary>
internal static class PlanOptions
{
    /// <summary>Returns the options from which <see cref="SystemPlan.Of"/> made the plan, or the plan if it lists machines.</summary>
    public static HostedPlan Of(HostedPlan plan)
    {
        HostedSystem system = plan.System;
        if (system.Rules.ListsMachines)
        {
            return plan;
        }

        RunCalendar own = RunCalendar.Of(system.Start, system.Duration);
        return new HostedPlan
        {
            Unreliable =
            [
                .. system.Services.Where(service => !service.IsUnreliable && SystemPlan.MachinesOf(service).Any(plan.Unreliable.Contains))
                    .Select(static service => service.Name),
            ],
            Calendar = new RunCalendar
            {
                ChosenStart = plan.Calendar.ChosenStart == own.ChosenStart ? null : plan.Calendar.ChosenStart,
                Duration = plan.Calendar.Duration == own.Duration ? null : plan.Calendar.Duration,
                TimeZone = plan.Calendar.TimeZone == system.TimeZone ? null : plan.Calendar.TimeZone,
                Culture = plan.Calendar.Culture == system.Culture ? null : plan.Calendar.Culture,
            },
            AllowedCalls = [.. plan.AllowedCalls.Except(system.AllowedCalls)],
            ChecksLeaks = plan is { ChecksLeaks: true, NotesIdleLeaks: false },
            AllowedLeaks = [.. plan.AllowedLeaks.Except(system.AllowedLeaks)],
            IgnoredChecks = [.. plan.IgnoredChecks.Except(system.IgnoredChecks)],
            FindsRaces = plan.FindsRaces && !system.FindsRaces,
            HistoryModel = plan.HistoryModel,
            RunTimeout = plan.RunTimeout,
        };
    }

    /// <summary>Returns the arguments of <c>simgraph host</c> that make the plan again.</summary>
    public static string ToArguments(HostedPlan plan)
    {
        HostedPlan options = Of(plan);
        return string.Join(
            ' ',
            [
                .. plan.System.Files.Select(ToArgument),
                .. plan.System.VariableFiles?.Select(static file => $"--env-file {ToArgument(file)}") ?? [],
                .. options.Machines.Select(static machine => $"--machine {Quote(machine)}"),
                .. options.Unreliable.Select(static name => $"--unreliable {name}"),
                .. options.AllowedCalls.Select(static name => $"--allow '{name}'"),
                .. options.Calendar.Options(),
                .. options.ChecksLeaks ? ["--leaks"] : Array.Empty<string>(),
                .. options.AllowedLeaks.Select(static leak => $"--allow-leak {Quote(leak)}"),
                .. options.IgnoredChecks.Select(static check => $"--ignore {check}"),
                .. options.HistoryModel is { } model ? [$"--history {model}"] : Array.Empty<string>(),
                .. plan.Scheduling.Strategy is { } strategy ? [$"--strategy {strategy}"] : Array.Empty<string>(),
                .. plan.Scheduling.Bounds is { } bounds ? [$"--depth {bounds.Depth} --delays {bounds.Delays}"] : Array.Empty<string>(),
                .. options.FindsRaces ? ["--races"] : Array.Empty<string>(),
                .. plan.System.ForbidsRaces ? ["--fail-on race"] : Array.Empty<string>(),
                .. options.RunTimeout == new HostedPlan().RunTimeout ? Array.Empty<string>()
                    : [string.Create(CultureInfo.InvariantCulture, $"--run-limit {options.RunTimeout.TotalSeconds:0}s")],
            ]);
    }

    // A file below the current folder has the same relative path in every clone.
    private static string ToArgument(string file)
    {
        string relative = Path.GetRelativePath(Environment.CurrentDirectory, file);
        string path = relative.StartsWith("..", StringComparison.Ordinal) || relative.StartsWith('-') ? Path.GetFullPath(file) : relative;
        return path.All(static letter => char.IsLetterOrDigit(letter) || letter is '/' or '.' or '-' or '_') ? path : Quote(path);
    }

    // Quotes an argument for a POSIX shell, which substitutes the secrets, and stops if one is not set.
    private static string Quote(string text)
    {
        HashSet<int> references = [.. PlanSecrets.Reference.Matches(text).Select(static match => match.Index)];
        IEnumerable<string> escaped =
            text.Select((letter, at) => letter is '"' or '\\' or '$' or '`' && !references.Contains(at) ? $"\\{letter}" : $"{letter}");
        return $"\"{PlanSecrets.Reference.Replace(string.Concat(escaped), static match => $"${{{match.Groups[1]}?}}")}\"";
    }
}
