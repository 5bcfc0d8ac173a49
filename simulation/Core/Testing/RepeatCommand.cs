// The command to repeat a test depends on its runner. `dotnet test` takes a filter, whose syntax differs between VSTest and
// Microsoft.Testing.Platform. A standalone test program (xunit's, or one without a framework) is simply started again.

using System.Globalization;
using System.Reflection;
using SimGraph.Simulation.Reports;

namespace SimGraph.Simulation.Testing;

/// <summary>Builds the command that reruns a test with this process's test runner.</summary>
internal static class RepeatCommand
{
    private const string XunitRunner = "xunit.v3.core";

    public static RunCommands OfSeed(ulong seed, TestName test) =>
        OfRun((TestVariables.SeedName, seed.ToString(CultureInfo.InvariantCulture)), test);

    public static RunCommands OfRecording(string path, TestName test) => OfRun((TestVariables.ReplayName, path), test);

    /// <summary>Returns the command, prefixed with assignments of environment variables.</summary>
    public static string With(TestName test, params (string Name, string Value)[] variables)
    {
        bool isXunit = AppDomain.CurrentDomain.GetAssemblies().Any(static assembly => assembly.GetName().Name == XunitRunner);
        string? entry = Assembly.GetEntryAssembly()?.GetName().Name;
        string command = Of(test, entry, Environment.ProcessPath, Environment.GetCommandLineArgs(), isXunit);
        IEnumerable<string> assignments = variables.Select(static variable => OperatingSystem.IsWindows()
            ? PowerShellSyntax.Assign(variable.Name, variable.Value)
            : $"{variable.Name}={Quoted(variable.Value)} ");
        return string.Concat(assignments) + (OperatingSystem.IsWindows() ? PowerShellSyntax.Call(command) : command);
    }

    /// <param name="test">The test.</param>
    /// <param name="entry">The name of this process's entry assembly.</param>
    /// <param name="process">The path of the executable.</param>
    /// <param name="arguments">The command line, starting with the program.</param>
    /// <param name="isXunit">Whether xunit v3, which has its own filter options, runs the test.</param>
    public static string Of(TestName test, string? entry, string? process, string[] arguments, bool isXunit)
    {
        // VSTest has its own host process, which starts xunit programs with a response file.
        if (entry is "testhost" or "testhost.x86" || arguments is [_, "@@", ..])
        {
            return $"dotnet test --filter \"{test.Filter}\"";
        }

        if (arguments.Contains("--server"))
        {
            return isXunit ? $"dotnet test -- --filter-method \"{test.XunitPattern}\"" : $"dotnet test -- --filter \"{test.Filter}\"";
        }

        string program = Path.GetFileNameWithoutExtension(process) == "dotnet"
            ? $"dotnet {Quoted(arguments[0])}"
            : Quoted(process ?? arguments[0]);
        return isXunit ? $"{program} -method \"{test.XunitPattern}\"" : string.Join(' ', [program, .. arguments.Skip(1).Select(Quoted)]);
    }

    private static RunCommands OfRun((string Name, string Value) run, TestName test) =>
        new(With(test, run), With(test, run, (TestVariables.BreakName, "{step}")));

    private static string Quoted(string argument) => OperatingSystem.IsWindows() ? PowerShellSyntax.Quote(argument)
        : argument.Contains(' ', StringComparison.Ordinal) ? $"\"{argument}\"" : argument;
}
