using System.Diagnostics;
using System.Reflection;
using SimGraph.Runtime;

namespace SimGraph.Simulation.Kernel;

/// <summary>
/// The violation that an exception of a scenario stands for. It is a failed assertion, whatever the test framework throws; only a broken
/// invariant of the simulator is an error of the simulator.
/// </summary>
internal static class ScenarioFailure
{
    /// <param name="exception">What was thrown.</param>
    /// <param name="step">The scheduler's step.</param>
    /// <param name="at">Virtual time.</param>
    public static Violation Of(Exception exception, long step, TimeSpan at) => IsOfSimulator(exception)
        ? new Violation(ViolationClass.Harness, $"harness.{exception.GetType().Name}", $"the simulator failed: {exception}", step, at)
        : new Violation(ViolationClass.Safety, $"scenario.{exception.GetType().Name}", WithoutType(exception), step, at);

    /// <summary>Message and stack: the name of the violation has the type.</summary>
    private static string WithoutType(Exception exception)
    {
        string text = exception.ToString();
        string type = $"{exception.GetType()}: ";
        return text.StartsWith(type, StringComparison.Ordinal) ? text[type.Length..] : text;
    }

    /// <summary>An invariant is checked by whoever called the check.</summary>
    private static bool IsOfSimulator(Exception exception) => exception is InvariantViolationException
        && new StackTrace(exception).GetFrames()
            .Select(static frame => frame.GetMethod()?.DeclaringType)
            .FirstOrDefault(static type => type is not null && type != typeof(Invariant))?.Assembly == Assembly.GetExecutingAssembly();
}
