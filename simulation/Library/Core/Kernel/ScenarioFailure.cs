using System.Diagnostics;
using System.Reflection;
using SimGraph.Runtime;

namespace SimGraph.Simulation.Kernel;

/// <summary>
/// Converts a scenario's exception to a violation. Any exception counts as a failed assertion, whichever test framework throws it. Only a
/// broken invariant in the simulator counts as a simulator error.
/// </summary>
internal static class ScenarioFailure
{
    public static Violation Of(Exception exception, long step, TimeSpan at) => (IsOfSimulator(exception)
        ? new Violation(ViolationClass.Harness, $"harness.{exception.GetType().Name}", $"the simulator failed: {exception}", step, at)
        : new Violation(ViolationClass.Safety, $"scenario.{exception.GetType().Name}", WithoutType(exception), step, at))
        .WithException(exception);

    /// <summary>Returns the message and stack. The violation's name already contains the type.</summary>
    private static string WithoutType(Exception exception)
    {
        string text = exception.ToString().Replace(Environment.NewLine, "\n", StringComparison.Ordinal);
        string type = $"{exception.GetType()}: ";
        return text.StartsWith(type, StringComparison.Ordinal) ? text[type.Length..] : text;
    }

    /// <summary>An invariant belongs to the assembly that called the check.</summary>
    private static bool IsOfSimulator(Exception exception) => exception is InvariantViolationException
        && new StackTrace(exception).GetFrames()
            .Select(static frame => frame.GetMethod()?.DeclaringType)
            .FirstOrDefault(static type => type is not null && type != typeof(Invariant))?.Assembly == Assembly.GetExecutingAssembly();
}
