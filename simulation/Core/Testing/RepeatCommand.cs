// How a test is repeated depends on what runs it. `dotnet test` takes a filter, whose syntax differs between VSTest and
// Microsoft.Testing.Platform; a test program of its own (that of xunit, or one without a framework) is started again as it was.

using System.Globalization;
using System.Reflection;

namespace SimGraph.Simulation.Testing;

/// <summary>The command that runs a test again, in the words of the runner of this process.</summary>
internal static class RepeatCommand
{
    private const string XunitRunner = "xunit.v3.core";

    /// <summary>For one run.</summary>
    public static string OfSeed(ulong seed, string test)
    {
        string variable = string.Create(CultureInfo.InvariantCulture, $"{TestVariables.SeedName}={seed}");
        return string.Create(
            CultureInfo.InvariantCulture, $"Seed {seed}. To repeat the run, with an event log and a picture:\n  {With(variable, test)}");
    }

    /// <summary>With a variable.</summary>
    public static string With(string variable, string test)
    {
        bool isXunit = AppDomain.CurrentDomain.GetAssemblies().Any(static assembly => assembly.GetName().Name == XunitRunner);
        string? entry = Assembly.GetEntryAssembly()?.GetName().Name;
        string command = Of(test, entry, Environment.ProcessPath, Environment.GetCommandLineArgs(), isXunit);
        return OperatingSystem.IsWindows()
            ? $"$env:{variable.Replace("=", "='", StringComparison.Ordinal)}'; {command}"
            : $"{variable} {command}";
    }

    /// <param name="test">Name of the method.</param>
    /// <param name="entry">The assembly with which this process began.</param>
    /// <param name="process">The file that runs.</param>
    /// <param name="arguments">The program, and what it was given.</param>
    /// <param name="isXunit">Whether the third version of xunit runs the test: it has filters of its own.</param>
    public static string Of(string test, string? entry, string? process, string[] arguments, bool isXunit)
    {
        // VSTest has a host of its own, which starts programs of xunit with a file of instructions.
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
