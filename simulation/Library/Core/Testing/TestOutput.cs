using System.Reflection;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Simulation.Testing;

/// <summary>Writes the result of a passing test to the output of that test, which its framework shows on request.</summary>
internal static class TestOutput
{
    /// <summary>
    /// NUnit, MSTest and TUnit attach the console to the test. xunit 3 has an output of its own instead, and <c>dotnet test</c> always
    /// prints its console.
    /// </summary>
    /// <param name="line">The result.</param>
    /// <param name="isRequested">Whether to write it to the console under xunit 3 as well.</param>
    public static void WriteLine(string line, bool isRequested = false)
    {
        line = LocalSecrets.OfProcess.Hide(line);
        Type? context = Type.GetType("Xunit.TestContext, xunit.v3.core", throwOnError: false);
        object? current = context?.GetProperty("Current", BindingFlags.Public | BindingFlags.Static)?.GetValue(null);
        PropertyInfo? output = context?.GetProperty("TestOutputHelper");
        object? helper = output?.GetValue(current);
        if (helper is not null)
        {
            output!.PropertyType.GetMethod("WriteLine", [typeof(string)])?.Invoke(helper, [line]);
        }

        if (helper is null || isRequested)
        {
            Console.WriteLine(line);
        }
    }
}
