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
    public static void WriteLine(string line)
    {
        line = LocalSecrets.OfProcess.Hide(line);
        Type? context = Type.GetType("Xunit.TestContext, xunit.v3.core", throwOnError: false);
        object? current = context?.GetProperty("Current", BindingFlags.Public | BindingFlags.Static)?.GetValue(null);
        if (context?.GetProperty("TestOutputHelper") is { } output && output.GetValue(current) is { } helper)
        {
            output.PropertyType.GetMethod("WriteLine", [typeof(string)])?.Invoke(helper, [line]);
        }
        else
        {
            Console.WriteLine(line);
        }
    }
}
