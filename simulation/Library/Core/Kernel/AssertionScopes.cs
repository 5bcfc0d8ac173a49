// NUnit records each failed assertion in the result of its test, with its values, also if the exception is caught. Within Assert.Multiple,
// NUnit and TUnit do not throw at all. But a run needs the exception for its verdict, and only its report may show the values.

using System.Reflection;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Simulation.Kernel;

/// <summary>Separates the assertions of a run from those of its test, and of parallel runs.</summary>
internal static class AssertionScopes
{
    private const string NUnit = "NUnit.Framework.Internal.TestExecutionContext";

    private static readonly Type? Isolated = Type.GetType($"{NUnit}+IsolatedContext, nunit.framework");
    private static readonly MethodInfo? SetScope = Type.GetType("TUnit.Assertions.AssertionScope, TUnit.Assertions")
        ?.GetMethod("SetCurrentAssertionScope", BindingFlags.Static | BindingFlags.Public | BindingFlags.NonPublic);

    private static object? Context => Isolated?.DeclaringType?.GetProperty("CurrentContext")?.GetValue(null);

    public static T Without<T>(Func<T> run)
    {
        if (Isolated is null && SetScope is null)
        {
            return run();
        }

        // Both frameworks keep their state in the execution context, so it comes back with that.
        (T Value, object? Test) result = default;
        void Run(object? state)
        {
            SetScope?.Invoke(null, [null]);
            using var isolated = (IDisposable?)Isolated?.GetConstructor([])?.Invoke([]);
            result.Test = PropertyOf(Context, "CurrentResult");
            result.Value = run();
        }

        ExecutionContext.Run(ExecutionContext.Capture()!, Run, null);
        if (PropertyOf(result.Test, "Output") is string { Length: > 0 } output)
        {
#pragma warning disable RS0030 // NUnit attaches the console to the test.
            Console.Write(LocalSecrets.Hide(output));
#pragma warning restore RS0030
        }

        return result.Value;
    }

    /// <summary>The message of a failed assertion that NUnit has not thrown, because a run has never left its scope; or null.</summary>
    public static string? Withheld() => PropertyOf(Context, "MultipleAssertLevel") is > 0
        && PropertyOf(PropertyOf(Context, "CurrentResult"), "AssertionResults") is IEnumerable<object> results
        && results.LastOrDefault(static one => $"{PropertyOf(one, "Status")}" == "Failed") is { } failed
            ? $"{PropertyOf(failed, "Message")}".Trim() : null;

    private static object? PropertyOf(object? owner, string name) =>
        owner?.GetType().GetProperty(name, BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic)?.GetValue(owner);
}
