// The command to repeat a test depends on its runner. `dotnet test` takes a filter, whose syntax differs between VSTest and
// Microsoft.Testing.Platform. A standalone test program (xunit's, or one without a framework) is simply started again.

using System.Globalization;
using System.Reflection;

namespace SimGraph.Simulation.Testing;

/// <summary>Builds the command that reruns a test with this process's test runner.</summary>
internal static class RepeatCommand
{
    private const string XunitRunner = "xunit.v3.core";

    /// <summary>Returns the instructions for repeating one seed.</summary>
    public static string OfSeed(ulong seed, string test)
    {
        string variable = string.Create(CultureInfo.InvariantCulture, $"{TestVariables.SeedName}={seed}");
        return string.Create(
            CultureInfo.InvariantCulture, $"Seed {seed}. To repeat the run, with an event log and a picture:\n  {With(variable, test)}");
    }

    /// <summary>Returns the command, prefixed with an environment variable assignment.</summary>
    public static string With(string variable, string test)
    {
        bool isXunit = AppDomain.CurrentDomain.GetAssemblies().Any(static assembly => assembly.GetName().Name == XunitRunner);
        string? entry = Assembly.GetEntryAssembly()?.GetName().Name;
        string command = Of(test, entry, Environment.ProcessPath, Environment.GetCommandLineArgs(), isXunit);
        return OperatingSystem.IsWindows()
            ? $"$env:{variable.Replace("=", "='", StringComparison.Ordinal)}'; {command}"
            : $"{variable} {command}";
    }

    /// <param name="test">The name of the test method.</param>
    /// <param name="entry">The name of this process's entry assembly.</param>
    /// <param name="process">The path of the executable.</param>
    /// <param name="arguments">The command line, starting with the program.</param>
    /// <param name="isXunit">Whether xunit v3, which has its own filter options, runs the test.</param>
    public static string Of(string test, string? entry, string? process, string[] arguments, bool isXunit)
    {
        // VSTest has its own host process, which starts xunit programs with a response file.
        if (entry is "testhost" or "testhost.x86" || arguments is [_, "@@", ..])
        {
            return $"dotnet test --filter \"FullyQualifiedName~{test}\"";
        }

        if (arguments.Contains("--server"))
        {
            return isXunit ? $"dotnet test -- --filter-method \"*.{test}\"" : $"dotnet test -- --filter \"FullyQualifiedName~{test}\"";
        }

        string program = Path.GetFileNameWithoutExtension(process) == "dotnet"
            ? $"dotnet {Quoted(arguments[0])}"
            : Quoted(process ?? arguments[0]);
        return isXunit ? $"{program} -method \"*.{test}\"" : string.Join(' ', [program, .. arguments.Skip(1).Select(Quoted)]);
    }

    private static string Quoted(string argument) => argument.Contains(' ', StringComparison.Ordinal) ? $"\"{argument}\"" : argument;
}
