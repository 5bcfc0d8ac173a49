using System.Globalization;
using System.Runtime.CompilerServices;
using System.Runtime.Loader;
using SimGraph.Runtime.Probes;

namespace SimGraph.Simulation.Kernel;

/// <summary>Evaluates the calls that a service makes to the package SimGraph.Checks.</summary>
internal static class ServiceChecks
{
    /// <summary>The entries of <c>AppContext</c> in which the package looks for the simulator.</summary>
    public const string Entry = "SimGraph.Checks.Report", DrawEntry = "SimGraph.Checks.Draw";

    /// <summary>The methods of the package whose calls declare a probe.</summary>
    public const string Sometimes = "Sometimes", Reachable = "Reachable";

    private static readonly ConditionalWeakTable<AssemblyLoadContext, Type?> Connected = [];

    private static Machine? RunningMachine => SynchronizationContext.Current switch
    {
        SimulatedTask task => task.Incarnation.Machine,
        EventContext timer => timer.Process?.Machine,
        _ => null,
    };

    /// <summary>Lets the package reach the runs of a process on plain .NET. An ordinary test may have initialized it already.</summary>
    public static void Connect() => Connected.GetOrAdd(
        AssemblyLoadContext.CurrentContextualReflectionContext ?? AssemblyLoadContext.Default,
        static _ =>
        {
            Type? check = Type.GetType("SimGraph.Checks.Check, SimGraph.Checks");
            check?.GetProperty(nameof(Report), RuntimeMembers.Any)
                ?.SetValue(null, new Action<string, bool, string, string?, string?, int>(Report));
            check?.GetProperty("Draw", RuntimeMembers.Any)?.SetValue(null, (string name) => RunningMachine?.Probes.Buggify(name) is true);
            check?.GetProperty("IsInRun", RuntimeMembers.Any)?.SetValue(null, () => RunningMachine is not null);
            return check;
        });

    /// <summary>Returns the violation that ends the run at a call; null if the call only has to be counted.</summary>
    public static Violation? ViolationOf(
        Machine machine, string method, bool condition, string name, string? details, string? file, int line)
    {
        if (string.IsNullOrWhiteSpace(name) || name.AsSpan().ContainsAny('\r', '\n'))
        {
            string problem = $"{machine.Name} calls Check.{method} without a name of one line";
            return new(ViolationClass.Harness, "hosted.check-name", problem) { Machine = machine.Name };
        }

        if (condition || method is Sometimes or Reachable)
        {
            return null;
        }

        string values = string.IsNullOrEmpty(details) ? string.Empty : $": {details}";
        string message = string.Create(
            CultureInfo.InvariantCulture, $"'{name}' does not hold on {machine.Name}{values}\n   in {file}:line {line}");
        return new Violation(ViolationClass.Safety, name, message) { Machine = machine.Name }
            .WithException(ExceptionText.TypeIn(details), details);
    }

    public static void Count(IProbes probes, string method, bool condition, string name)
    {
        switch (method)
        {
            case Sometimes:
                probes.Sometimes(condition, name);
                break;
            case Reachable:
                probes.Reachable(name);
                break;
            default:
                probes.Always(condition, name);
                break;
        }
    }

    // The run ends with the current step.
    private static void Report(string method, bool condition, string name, string? details, string? file, int line)
    {
        if (RunningMachine is not { } machine)
        {
            return;
        }

        if (ViolationOf(machine, method, condition, name, details, file, line) is { } violation)
        {
            machine.World.Fail(violation);
            return;
        }

        Count(machine.Probes, method, condition, name);
    }
}
