using System.Globalization;
using SimGraph.Runtime.Probes;

namespace SimGraph.Simulation.Kernel;

/// <summary>Evaluates the calls that a service makes to the package SimGraph.Checks.</summary>
internal static class ServiceChecks
{
    /// <summary>The entry of <c>AppContext</c> in which the package looks for the simulator.</summary>
    public const string Entry = "SimGraph.Checks.Report";

    /// <summary>The methods of the package whose calls declare a probe.</summary>
    public const string Sometimes = "Sometimes", Reachable = "Reachable";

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
}
